#!/bin/sh
# The first process of a drill's privileged helper. It ends when no undo has been pending for a while, and does the undo
# if it is stopped earlier.
#
# Arguments: DIRECTORY IDLE_SECONDS
# Output: none
# Exit codes: 0

directory=$1
idle_limit=$2
idle=0

finish() {
  [ ! -f "$directory/undo" ] || sh "$directory/undo"
  exit 0
}
trap finish TERM

while [ "$idle" -lt "$idle_limit" ]; do
  sleep 1 &
  wait $!
  if [ -d "$directory" ]; then idle=0; else idle=$((idle + 1)); fi
done
