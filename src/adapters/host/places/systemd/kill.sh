#!/bin/sh
# Kills a member for a drill and starts it again. The work runs as a transient service, so it is finished even if
# quorate's shell ends. The unit's Restart= may start the member earlier.
#
# Arguments: UNIT DOWN_SECONDS
# Output: none
# Exit codes: that of systemd-run

unit=$1
down_seconds=$2

# The unit is never stopped, since units that require it would stop too. reset-failed keeps the kill out of systemd's
# count of restarts. systemd leaves "$1" inside a word alone; it would replace the form with braces.
# shellcheck disable=SC2016 # expanded by the shell of the transient service
work='systemctl kill --signal=KILL "$1"; sleep "$2"; systemctl reset-failed "$1"; systemctl start --no-block "$1"'
systemd-run --quiet --collect --service-type=oneshot --description='quorate drill' \
  /bin/sh -c "$work" sh "$unit" "$down_seconds"
