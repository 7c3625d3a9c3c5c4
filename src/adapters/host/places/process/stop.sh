#!/bin/sh
# Stops a member: SIGTERM, and SIGKILL when the grace time is over. Only the recorded process gets a signal.
#
# Arguments: STATE GRACE_CHECKS
#   GRACE_CHECKS  the grace time, in twentieths of a second
# Output: none
# Exit codes: 0 also when the member does not run; 1 it still runs

. ../../scripts/lib/fail.sh
. ./record.sh

set -u
state=$1
grace_checks=$2

# signal_and_wait SIGNAL CHECKS
signal_and_wait() {
  member_is_running "$state" || return 0
  kill "-$1" "$recorded_pid" 2>/dev/null
  checks_left=$2
  while [ "$checks_left" -gt 0 ] && member_is_running "$state"; do
    checks_left=$((checks_left - 1))
    sleep 0.05
  done
}

signal_and_wait TERM "$grace_checks"
signal_and_wait KILL 200
if member_is_running "$state"; then fail "process $recorded_pid survives SIGKILL"; fi
rm -f -- "$state/etcd.pid"
