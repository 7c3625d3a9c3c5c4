#!/bin/sh
# A part of the observation: what is in directories between which a member's data is to move.
#
# Arguments: WITH_DIGESTS PATH...
#   WITH_DIGESTS  1 reads all files, to identify the content of each directory
# Output: for each directory, the sections "names INDEX", "sizes INDEX" and, if it can be read, "content INDEX"
# Exit codes: none; the next part follows

. ../../scripts/lib/content-digest.sh

with_digests=$1
shift

index=0
for path; do
  if [ -d "$path" ]; then
    section names "$index"
    # An error is printed as a name, so that a directory which cannot be read does not look empty.
    # shellcheck disable=SC2012 # the names are only shown and compared
    ls -A -- "$path/" 2>&1 | head -n 200
    section sizes "$index"
    find "$path/" -maxdepth 2 -type f -exec stat -c %s -- {} + 2>/dev/null | head -n 10000
    if [ "$with_digests" = 1 ] && content=$(cd "$path" && print_content_digests 2>/dev/null); then
      section content "$index"
      echo "$content" | sha256sum
    fi
  fi
  index=$((index + 1))
done
