#!/bin/sh
# Starts a member. Returns as soon as the process exists, long before it serves requests.
#
# Arguments: RUN_SCRIPT STATE BECOME_MEMBER
#   BECOME_MEMBER  the text of become-member.sh
# Output: none
# Exit codes: 0 also when the member runs already; 1 failure

. ./start-member.sh

set -u
start_member "$1" "$2" "$3"
