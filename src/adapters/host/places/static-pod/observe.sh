#!/bin/sh
# A part of the observation: a member's static pod, its process and its log. Changes nothing.
#
# Arguments: MANIFEST STOPPED_MANIFEST MARKER DATA WAL FAILURE_LINES REQUESTED_LINES STREAMS
#   FAILURE_LINES    lines of the log to print when the pod fails
#   REQUESTED_LINES  lines of the log to print in any state; 0 for none
#   STREAMS          1 to print the lines of the log that are about Raft streams
# Output: the sections pod, stopped-manifest, process, log and streams
# Exit codes: none; the next part follows

. ../../observe/scripts/lib/data-age.sh
. ../../observe/scripts/lib/describe-process.sh
. ./pods.sh
. ./restarts.sh

manifest=$1
stopped_manifest=$2
marker=$3
data=$4
wal=$5
failure_lines=$6
requested_lines=$7
wants_streams=$8

# print_pod_log LINES
# Without the runtime's prefix of time, stream and flag.
print_pod_log() {
  tail -n "$1" -- "$pod_log" 2>/dev/null | cut -d ' ' -f 4-
}

find_pod_state etcd "$manifest" "$stopped_manifest" 2>/dev/null
count_restarts "$manifest" 2>/dev/null

section pod
echo "state $pod_state"
echo "restarts $restarts"
[ -z "$kubelet_pid" ] || echo "kubelet yes"
[ ! -f "$manifest" ] || stat -c 'placed %i-%z' -- "$manifest"
print_data_age "$marker" "$data"

if [ ! -f "$manifest" ] && [ -f "$stopped_manifest" ]; then
  section stopped-manifest
  head -c 262144 -- "$stopped_manifest"
fi

[ -z "$pod_pid" ] || describe_process "$pod_pid" "$data" "$wal" 2>/dev/null

if [ -n "$pod_log" ] && [ "$pod_state" != starting ]; then
  if [ "$requested_lines" -gt 0 ]; then
    section log
    print_pod_log "$requested_lines"
  elif [ "$pod_state" = failed ]; then
    section log
    print_pod_log "$failure_lines"
  fi
  if [ "$wants_streams" = 1 ] && [ -n "$pod_pid" ]; then
    section streams
    print_pod_log 5000 | grep -F 'TCP streaming connection' | tail -n 200
  fi
fi
