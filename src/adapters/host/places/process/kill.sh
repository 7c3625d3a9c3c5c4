#!/bin/sh
# Kills a member for a drill and starts it again. The work runs in a session of its own, so it is finished even if
# quorate's shell ends.
#
# Arguments: KILL_AND_START ARGUMENT...
#   KILL_AND_START  the text of kill-and-start.sh, followed by its arguments
# Output: none
# Exit codes: 0 success; 1 failure

. ../../scripts/lib/fail.sh

kill_and_start=$1
shift

# The command substitution waits for the end of the script, which prints only errors.
errors=$(setsid --fork sh -c "$kill_and_start" sh "$@" 2>&1 </dev/null)
[ -z "$errors" ] || fail "$errors"
