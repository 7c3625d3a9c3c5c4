#!/bin/sh
# Starts a throw-away unit, to see whether its etcd becomes ready, and removes it. The unit lies in /run and limits its
# own time, so nothing of it lasts if this script is killed.
#
# Arguments: UNIT LIMIT_SECONDS LOG_LINES
# Input: the text of the unit
# Output: "ready", or else the end of its log
# Exit codes: 0 also when etcd did not become ready; others when the unit could not be written or loaded

set -eu
unit=$1
limit_seconds=$2
log_lines=$3
unit_file=/run/systemd/system/$unit

clean_up() {
  systemctl stop "$unit" || :
  systemctl reset-failed "$unit" || :
  rm -f -- "$unit_file"
  systemctl daemon-reload
}
trap 'clean_up 2>/dev/null' EXIT
# When quorate is gone, the answer causes SIGPIPE, and dash runs no EXIT trap after a signal.
trap 'exit 1' HUP INT PIPE TERM

{
  cat
  printf '%s\n' '[Service]' Restart=no "TimeoutStartSec=$limit_seconds" RuntimeMaxSec=60 KillSignal=SIGKILL
} >"$unit_file"
systemctl daemon-reload

if message=$(systemctl restart "$unit" 2>&1) && systemctl is-active --quiet "$unit"; then
  echo ready
else
  invocation=$(systemctl show --property=InvocationID --value "$unit")
  journalctl --sync 2>/dev/null || :
  log=$(journalctl --quiet --no-pager -o cat -n "$log_lines" "_SYSTEMD_INVOCATION_ID=$invocation" 2>/dev/null) || :
  printf '%s\n' "${log:-$message}"
fi
