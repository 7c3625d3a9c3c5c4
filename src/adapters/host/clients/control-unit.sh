#!/bin/sh
# Restarts a client's unit, or stops it for a restore and starts it again. It does not wait for readiness.
#
# Arguments: VERB UNIT PAUSE_NOTE
#   VERB        "restart", "pause" or "resume"
#   PAUSE_NOTE  exists while the unit is paused, and names the units that stopped with it
# Output: none
# Exit codes: 0 success; otherwise that of what failed

set -eu

unit=$2
note=$3

print_active_dependents() {
  for dependent in $(systemctl show --value --property=RequiredBy,BoundBy,ConsistsOf -- "$unit"); do
    if systemctl is-active --quiet -- "$dependent"; then printf '%s\n' "$dependent"; fi
  done
}

case $1 in
  restart)
    systemctl reset-failed -- "$unit" 2>/dev/null || :
    systemctl restart --no-block -- "$unit"
    ;;
  pause)
    (umask 022 && mkdir -p -- "${note%/*}")
    print_active_dependents >>"$note"
    # An API server keeps no state, and would wait a minute for its watches.
    systemctl stop --no-block -- "$unit"
    sleep 1
    systemctl kill --signal=KILL -- "$unit" 2>/dev/null || :
    systemctl stop -- "$unit"
    ;;
  resume)
    systemctl reset-failed -- "$unit" 2>/dev/null || :
    # shellcheck disable=SC2046 # one word for each unit
    systemctl start --no-block -- "$unit" $(cat -- "$note" 2>/dev/null)
    rm -f -- "$note"
    ;;
esac
