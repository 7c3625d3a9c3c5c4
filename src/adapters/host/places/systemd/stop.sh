#!/bin/sh
# Stops a unit, after the units that depend on it.
#
# Arguments: UNIT GRACE_SECONDS DEPENDENTS_FILE IS_FINAL
# Output: none
# Exit codes: 0 also when the unit does not exist; 1 failure

. ../../scripts/lib/fail.sh
. ./unit-process.sh

stop_dependents "$1" "$3" "$4"
stop_unit "$1" "$2"
