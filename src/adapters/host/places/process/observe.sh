#!/bin/sh
# A part of the observation: the recorded process of a member, and its log. Changes nothing.
#
# Arguments: STATE DATA WAL FAILURE_LINES REQUESTED_LINES STREAMS
#   FAILURE_LINES    lines of the log to print when the member has failed
#   REQUESTED_LINES  lines of the log to print when it runs; 0 for none
#   STREAMS          1 to print the lines of the log that are about Raft streams
# Output: the sections run, process, log and streams
# Exit codes: none; the next part follows

. ../../observe/scripts/lib/describe-process.sh
. ./record.sh

state=$1
data=$2
wal=$3
failure_lines=$4
requested_lines=$5
wants_streams=$6

# print_log LINES BYTES
print_log() {
  section log
  tail -n "$1" -- "$state/etcd.log" 2>/dev/null | tail -c "$2"
}

# The log has the lines of earlier starts too. The record was written at this one, and its time heads the section.
print_stream_log() {
  section streams "$(date -r "$state/etcd.pid" +%s.%N 2>/dev/null)"
  tail -n 5000 -- "$state/etcd.log" 2>/dev/null | grep -F 'TCP streaming connection' | tail -n 200
}

if member_is_running "$state"; then
  section run alive
  describe_process "$recorded_pid" "$data" "$wal" 2>/dev/null
  if [ "$requested_lines" -gt 0 ]; then print_log "$requested_lines" 65536; fi
  if [ "$wants_streams" = 1 ]; then print_stream_log; fi
elif [ -n "$recorded_pid" ] && [ "$boot_id" = "$recorded_boot_id" ]; then
  # It ended since this boot, and quorate did not stop it.
  section run dead
  print_log "$failure_lines" 16384
fi
