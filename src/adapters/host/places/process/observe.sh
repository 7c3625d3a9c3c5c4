#!/bin/sh
# A part of the observation: the recorded process of a member, and its log. Changes nothing.
#
# Arguments: STATE DATA WAL FAILURE_LINES REQUESTED_LINES
#   FAILURE_LINES    lines of the log to print when the member has failed
#   REQUESTED_LINES  lines of the log to print when it runs; 0 for none
# Output: the sections run, process and log
# Exit codes: none; the next part follows

. ../../observe/scripts/lib/describe-process.sh
. ./record.sh

state=$1
data=$2
wal=$3
failure_lines=$4
requested_lines=$5

# print_log LINES BYTES
print_log() {
  section log
  tail -n "$1" -- "$state/etcd.log" 2>/dev/null | tail -c "$2"
}

if member_is_running "$state"; then
  section run alive
  describe_process "$recorded_pid" "$data" "$wal" 2>/dev/null
  if [ "$requested_lines" -gt 0 ]; then print_log "$requested_lines" 65536; fi
elif [ -n "$recorded_pid" ] && [ "$boot_id" = "$recorded_boot_id" ]; then
  # It ended since this boot, and quorate did not stop it.
  section run dead
  print_log "$failure_lines" 16384
fi
