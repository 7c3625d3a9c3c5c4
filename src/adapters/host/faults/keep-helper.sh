#!/bin/sh
# The first process of a drill's privileged helper. It ends when it has had neither a pending undo nor a shell for a
# while, and does the undo if it is stopped earlier.
#
# Arguments: DIRECTORY IDLE_SECONDS MARKER
#   MARKER  each shell makes the file MARKER.PID, since the list of processes is that of the whole machine
# Output: none
# Exit codes: 0

directory=$1
idle_limit=$2
marker=$3
idle=0

has_shell() {
  for file in "$marker".*; do
    if [ -d "/proc/${file##*.}" ]; then return 0; fi
  done
  return 1
}

finish() {
  [ ! -f "$directory/undo" ] || sh "$directory/undo"
  exit 0
}
trap finish TERM

while [ "$idle" -lt "$idle_limit" ]; do
  sleep 1 &
  wait $!
  if [ -d "$directory" ] || has_shell; then idle=0; else idle=$((idle + 1)); fi
done
