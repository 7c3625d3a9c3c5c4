#!/bin/sh
# Runs throw-away etcds that dial each other at the members' own addresses. It must be the first process of new mount,
# network and PID namespaces, so nothing that it starts reaches a real host or outlives it.
# The current directory has `hosts`, and for each etcd NAME.argv with one word per line.
#
# Arguments: none
# Input: lines "FILE BASE64", then an empty line. These files exist only in memory. It runs until its input ends.
# Output: none. Each etcd logs to NAME.log, and NAME.ended appears when it has exited.
# Exit codes: 0 its input has ended; otherwise that of what failed

set -eu
umask 077

# Unlike tmpfs, ramfs is never swapped to a disk.
mkdir memory
mount -n -t ramfs -o mode=700 ramfs memory
mount -n --bind hosts /etc/hosts
ip link set lo up
ip route add local 0.0.0.0/0 dev lo
ip -6 route add local ::/0 dev lo 2>/dev/null || :

while read -r file content && [ -n "$file" ]; do
  printf '%s' "$content" | base64 -d >"memory/$file"
done

run_etcd() {
  name=$1
  set --
  while IFS= read -r word; do
    set -- "$@" "$word"
  done <"$name.argv"
  "$@" >"$name.log" 2>&1 || :
  : >"$name.ended"
}

for file in *.argv; do
  run_etcd "${file%.argv}" </dev/null &
done
read -r _ || :
