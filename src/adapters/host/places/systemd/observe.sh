#!/bin/sh
# A part of the observation: the state of a member's unit, its process and its log. Changes nothing.
#
# Arguments: UNIT UNIT_PATH DATA WAL FAILURE_LINES REQUESTED_LINES STREAMS SETTINGS
#   FAILURE_LINES    lines of the log to print when the unit has failed
#   REQUESTED_LINES  lines of the log to print in any state; 0 for none
#   STREAMS          1 to print the lines of the log that are about Raft streams
#   SETTINGS         1 to print the settings that systemd has loaded for the unit
# Output: the sections unit, *dependents, process, log, streams, start-*, drop-in* and held; nothing without systemd
# Exit codes: 1 systemd does not answer; otherwise the next part follows

. ../../observe/scripts/lib/describe-process.sh
. ../../observe/scripts/lib/unit-settings.sh
. ../../scripts/lib/fail.sh
. ./dependents.sh
. ./drop-ins.sh
. ./foreign-start.sh
. ./journal.sh
. ./needs-reload.sh

unit=$1
unit_path=$2
data=$3
wal=$4
failure_lines=$5
requested_lines=$6
wants_streams=$7
wants_settings=$8

unit_has_failed() {
  case $unit_state in
    *ActiveState=active*) return 1 ;;
    *ActiveState=failed* | *SubState=auto-restart* | *NRestarts=[1-9]*) return 0 ;;
    *) return 1 ;;
  esac
}

if [ -d /run/systemd/system ]; then
  properties=InvocationID,LoadState,ActiveState,SubState,UnitFileState,MainPID,NeedDaemonReload,NRestarts
  properties=$properties,ExecMainStatus,Result,DropInPaths,ConditionResult,WatchdogUSec,$dependent_properties
  # systemd itself waits when a unit's condition reads a directory on a disk that hangs. Each call would take 90 s.
  unit_state=$(timeout 25 systemctl show --property="$properties" -- "$unit") ||
    [ $? != 124 ] || fail "systemd has not answered for 25 s, as when a disk hangs"
  section unit
  print_with_own_reload "$unit" "$unit_state"
  if names_dependents "$unit_state"; then
    section dependents
    print_dependents "$unit" 2>/dev/null
    section bound-dependents
    print_bound "$unit" 2>/dev/null
    section direct-dependents
    print_direct_dependents "$unit" 2>/dev/null | while IFS= read -r direct; do
      printf '%s\n' "$direct"
      print_bound "$direct" 2>/dev/null
    done
  fi

  main_pid=
  case $unit_state in
    *MainPID=[1-9]*)
      main_pid=${unit_state#*MainPID=}
      main_pid=${main_pid%%[!0-9]*}
      ;;
  esac
  [ -z "$main_pid" ] || describe_process "$main_pid" "$data" "$wal" 2>/dev/null

  invocation=
  case $unit_state in
    *InvocationID=[0-9a-f]*)
      invocation=${unit_state#*InvocationID=}
      invocation=${invocation%%[!0-9a-f]*}
      ;;
  esac
  if [ "$requested_lines" -gt 0 ]; then
    print_log "$unit" "$invocation" "$requested_lines"
  elif unit_has_failed; then
    # systemd may report the end before a busy journald has read the last words of the process.
    timeout 5 journalctl --sync 2>/dev/null || :
    print_log "$unit" "$invocation" "$failure_lines"
  fi
  if [ "$wants_streams" = 1 ] && [ -n "$invocation" ]; then print_stream_log "$invocation"; fi

  case $unit_state in
    *LoadState=loaded*) print_foreign_start "$unit" "$unit_path" "$main_pid" 2>/dev/null ;;
  esac
  print_drop_ins "${unit%.service}" "$unit_state" 2>/dev/null
  if [ "$wants_settings" = 1 ]; then print_unit_settings "$unit"; fi
fi
