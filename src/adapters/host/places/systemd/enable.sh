#!/bin/sh
# Makes a unit start at boot.
#
# Arguments: UNIT [--no-reload]
# Output: none
# Exit codes: that of systemctl

unit=$1
shift

systemctl enable --quiet "$@" "$unit"
