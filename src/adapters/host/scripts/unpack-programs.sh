#!/bin/sh
# Copies etcd and the program that restores its snapshots out of an image, into a new directory. Runs none of them.
#
# Arguments: ENGINE IMAGE
# Output: the directory; nothing when the image is not there, or has no etcd in the usual directories
# Exit codes: 0 also then

engine=$1
image=$2

# With this entry point, a container that a killed run leaves is not taken for a member.
container=$("$engine" create --pull=never --network=none --label=quorate=helper --entrypoint=sleep -- "$image" 0) ||
  exit 0
trap '"$engine" rm --force --volumes -- "$container" >/dev/null' EXIT
trap 'exit 1' HUP INT PIPE TERM
folder=$(mktemp -d /var/tmp/quorate-programs-XXXXXXXX) || exit 0

for inside in /usr/local/bin /usr/bin /opt/bitnami/etcd/bin ""; do
  "$engine" cp -- "$container:$inside/etcd" "$folder/" 2>/dev/null || continue
  "$engine" cp -- "$container:$inside/etcdutl" "$folder/" 2>/dev/null ||
    "$engine" cp -- "$container:$inside/etcdctl" "$folder/" 2>/dev/null
  echo "$folder"
  exit 0
done
rm -rf -- "$folder"
