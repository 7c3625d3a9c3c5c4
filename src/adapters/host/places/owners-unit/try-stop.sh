#!/bin/sh
# Asks systemd whether it would stop and start a unit on request. It changes nothing.
#
# Arguments: UNIT
# Output: none
# Exit codes: 0 it would; 1 it would not, or cannot be asked

set -eu
. ../../scripts/lib/fail.sh

unit=$1

properties=$(systemctl show --property=LoadState,RefuseManualStart,RefuseManualStop -- "$unit")
for property in $properties; do
  case $property in
    LoadState=loaded | RefuseManual*=no) ;;
    *) fail "it has $property" ;;
  esac
done
