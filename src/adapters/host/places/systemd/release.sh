#!/bin/sh
# Undoes hold.sh. It starts nothing.
#
# Arguments: UNIT
# Output: none
# Exit codes: 0 also when the unit is not held; otherwise failure

. ../../scripts/lib/fail.sh
. ./hold-files.sh

if remove_hold "$1"; then systemctl daemon-reload; fi
