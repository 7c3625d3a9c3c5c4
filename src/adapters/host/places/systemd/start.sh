#!/bin/sh
# Starts a unit, and does not wait for it.
#
# Arguments: UNIT
# Output: none
# Exit codes: that of `systemctl start`

. ../../scripts/lib/fail.sh
. ./unit-process.sh

start_unit "$1"
