#!/bin/sh
# Keeps a unit from starting at boot.
#
# Arguments: UNIT [--no-reload]
# Output: none
# Exit codes: 0 also when the unit does not exist; 1 failure

. ../../scripts/lib/fail.sh
. ./missing-unit.sh

unit=$1
shift

message=$(systemctl disable --quiet "$@" "$unit" 2>&1) || unit_is_missing "$unit" || fail "$message"
