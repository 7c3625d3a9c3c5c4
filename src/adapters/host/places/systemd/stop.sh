#!/bin/sh
# Stops a unit, after the units that depend on it. If a listed client is among these, it stops as few of them as it can.
#
# Arguments: UNIT GRACE_SECONDS DEPENDENTS_FILE IS_FINAL [IS_BRIEF CLIENT_UNIT...]
#   IS_BRIEF  1 if the unit is started again at once, so that no other unit has to stop
# Output: none
# Exit codes: 0 also when the unit does not exist; 1 failure

. ../../scripts/lib/fail.sh
. ./unit-process.sh

unit=$1
grace_seconds=$2
dependents_file=$3
is_final=$4
is_brief=${5-0}
shift "$(($# < 5 ? $# : 5))"

# The client itself may be down by now, as after an earlier stop of the same repair.
if [ $# -gt 0 ] && [ "$is_final" = 0 ] &&
  print_every_dependent "$unit" | grep -qxF -e "$(printf '%s.service\n' "$@")"; then
  # systemd still stops those with BindsTo=.
  running=$(print_dependents "$unit")
  [ -z "$running" ] || note_dependents "$dependents_file" "$running"
  [ "$is_brief" = 1 ] || stop_direct_dependents "$unit"
  stop_unit "$unit" "$grace_seconds" ignore-requirements
else
  stop_dependents "$unit" "$dependents_file" "$is_final"
  stop_unit "$unit" "$grace_seconds"
fi
