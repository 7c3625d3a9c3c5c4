#!/bin/sh
# Stops a unit: SIGTERM, and SIGKILL after the grace time, whatever the unit's own timeout is. A unit that has failed
# or waits for its next automatic restart is stopped too, and is then reported as stopped, not as failed.
#
# Arguments: UNIT GRACE_SECONDS
# Output: none
# Exit codes: 0 also when the unit does not exist; 1 failure

. ../../scripts/lib/fail.sh
. ./missing-unit.sh

unit=$1
grace_seconds=$2

if ! message=$(timeout "$grace_seconds" systemctl stop "$unit" 2>&1) && ! unit_is_missing "$unit"; then
  systemctl kill --signal=KILL "$unit" 2>/dev/null
  systemctl stop "$unit" || fail "$message"
fi
systemctl reset-failed "$unit" 2>/dev/null || :
