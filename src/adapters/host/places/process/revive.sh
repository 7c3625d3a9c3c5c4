#!/bin/sh
# Starts a member that was killed.
#
# Arguments: RUN_SCRIPT STATE BECOME_MEMBER
#   BECOME_MEMBER  the text of become-member.sh
# Output: none
# Exit codes: 0 success; 1 the member could not be started

. ./start-member.sh

set -u
# A member that was stopped on purpose meanwhile has no record, and stays stopped.
[ -f "$2/etcd.pid" ] || exit 0
start_member "$1" "$2" "$3"
