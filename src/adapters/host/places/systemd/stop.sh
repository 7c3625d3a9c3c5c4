#!/bin/sh
# Stops a unit.
#
# Arguments: UNIT GRACE_SECONDS
# Output: none
# Exit codes: 0 also when the unit does not exist; 1 failure

. ../../scripts/lib/fail.sh
. ./unit-process.sh

stop_unit "$1" "$2"
