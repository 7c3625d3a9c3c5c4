#!/bin/sh
# A part of the observation in a helper: the first of etcd's files that its user may not read and write, because it is
# another user's. Changes nothing.
#
# Arguments: DATA WAL
# Output: the section denied-data, where there is such a file
# Exit codes: none; the next part follows

for path in "$1" "$1/member" "$1/member/snap" "$1/member/snap/db" "$1/member/snap"/*.snap "$2" "$2"/*.wal; do
  if [ ! -e "$path" ] || { [ -r "$path" ] && [ -w "$path" ]; }; then continue; fi
  [ "$(stat -L -c %u -- "$path")" != "$(id -u)" ] || continue
  section denied-data
  printf '%s\n' "$path"
  break
done
