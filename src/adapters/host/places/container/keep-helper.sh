#!/bin/sh
# The first process of a helper container. It ends when nobody has used the container for a while, so that a run which
# was killed leaves nothing running.
#
# Arguments: IDLE_SECONDS
# Output: none
# Exit codes: 0

idle_limit=$1
idle=0
trap 'exit 0' TERM

while [ "$idle" -lt "$idle_limit" ]; do
  sleep 1
  set -- /proc/[0-9]*
  if [ "$#" -gt 1 ]; then idle=0; else idle=$((idle + 1)); fi
done
