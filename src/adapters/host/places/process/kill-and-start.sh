#!/bin/sh
# Kills a member, waits, and starts it again.
#
# Arguments: RUN_SCRIPT STATE BECOME_MEMBER DOWN_SECONDS
#   BECOME_MEMBER  the text of become-member.sh
# Output: none
# Exit codes: 0 success; 1 the member could not be started

. ./start-member.sh

set -u
run_script=$1
state=$2
become_member=$3
down_seconds=$4

if member_is_running "$state"; then kill -KILL "$recorded_pid"; fi
sleep "$down_seconds"
# A member that was stopped on purpose meanwhile has no record, and stays stopped.
[ -f "$state/etcd.pid" ] || exit 0
start_member "$run_script" "$state" "$become_member"
