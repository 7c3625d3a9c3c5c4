#!/bin/sh
# A part of the observation: the member markers that quorate keeps on this host for other clusters.
#
# Arguments: OWN PARENT INNER
#   OWN     the member's own directory for records, which is left out
#   PARENT  the directory that has one directory for each cluster, with the cluster's name
#   INNER   the path from there to a member's records, with a slash at its end; it may be empty
# Output: a section "other-cluster NAME" with the first 4 KiB of each marker
# Exit codes: none; the next part follows

for cluster_folder in "$2"/*; do
  [ "$cluster_folder/$3" != "$1/" ] || continue
  [ -f "$cluster_folder/$3member.json" ] || continue
  section other-cluster "${cluster_folder##*/}"
  head -c 4096 -- "$cluster_folder/$3member.json" 2>/dev/null
done
