#!/bin/sh
# Sends a signal to a member's process.
#
# Arguments: DATA SIGNAL
#   SIGNAL  its name, or 0 to find out whether a signal can be sent
# Output: none
# Exit codes: 0 it was sent, or CONT found no process; 86 there is no such process, or it cannot be signalled

. ./lib.sh

if [ "$2" = CONT ] && ! find_member "$1"; then exit 0; fi
demand_member "$1"
kill "-$2" "$member_pid" || fail_cannot_drill "this user may not signal the process $member_pid"
