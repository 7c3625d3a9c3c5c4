#!/bin/sh
# Prints the end of a member's log, of its supervisor's and of the kernel's. It changes nothing.
#
# Arguments: LINES BYTES SECONDS FILE KIND NAME [RECORD]
#   SECONDS  how far back the journal is searched for lines of the kernel and of kubelet
#   FILE     the file to which etcd writes its log itself, or ""
#   KIND     "unit", "file", "pod", "container" or "output"
#   NAME     the unit, the file, "", the container's ID or the process ID
#   RECORD   a file that begins with the ID of the last process
# Output: the sections log, start, supervisor, unit, record, kernel, dmesg and now, as far as they can be read
# Exit codes: 0

. ./runtimes.sh
. ../places/static-pod/pod-logs.sh

lines=$1
bytes=$2
seconds=$3
own_file=$4
kind=$5
name=$6
record=${7-}

# A journal or a container runtime on a sick disk may hang.
patience_seconds=4
start_lines=100
other_lines=200
# The last start is searched in this much of the end of a file.
searched_bytes=67108864

journal() {
  timeout "$patience_seconds" journalctl --quiet --no-pager "$@" 2>/dev/null
}

# Reads a log, and prints the first lines of its last start. Where fewer follow it, they are in the log's end anyway.
last_start() {
  grep -a -A "$start_lines" -F -e '"starting an etcd server"' -e 'etcdmain: etcd Version' |
    tail -n "$((start_lines + 1))" | head -c 524288
}

# print_files FILE...
# The oldest file comes first.
print_files() {
  section log
  timeout "$patience_seconds" tail -q -c "$bytes" -- "$@" 2>/dev/null | tail -n "$lines" | tail -c "$bytes"
  section start
  timeout "$patience_seconds" tail -q -c "$searched_bytes" -- "$@" 2>/dev/null | last_start
}

print_unit_log() {
  section log
  journal -o short-iso-precise -n "$lines" -u "$name" | tail -c "$bytes"
  invocation=$(timeout "$patience_seconds" systemctl show --value --property=InvocationID -- "$name" 2>/dev/null)
  [ -n "$invocation" ] || return 0
  section start
  journal -o short-iso-precise "_SYSTEMD_INVOCATION_ID=$invocation" | head -n "$start_lines" | head -c 524288
}

# kubelet keeps a file for each start of the container, in a folder for each version of the manifest.
print_pod_log() {
  # shellcheck disable=SC2012 # kubelet chooses these names, and they have no spaces
  pod_files=$(ls -tr "$pod_logs"/*_etcd-*/etcd/*.log 2>/dev/null | tail -n 4)
  # shellcheck disable=SC2086 # split into paths on purpose
  [ -z "$pod_files" ] || print_files $pod_files
}

print_container_log() {
  for runtime in docker podman nerdctl crictl; do
    runtime_is_used "$runtime" || continue
    timeout "$patience_seconds" "$runtime" inspect "$name" >/dev/null 2>&1 || continue
    section log
    timeout "$patience_seconds" "$runtime" logs --timestamps --tail "$lines" "$name" 2>&1 | tail -c "$bytes"
    section start
    timeout "$patience_seconds" "$runtime" logs --timestamps --tail 20000 "$name" 2>&1 | last_start
    return 0
  done
}

about_kernel_trouble() {
  grep -aiE -e 'out of memory|oom[-_]kill|killed process|i/o error|blocked for more than|soft lockup|read-only' \
    -e '(ext4-fs|xfs|btrfs|nvme|ata[0-9]).*(error|corrupt|shut ?down|timeout|reset)' | tail -n "$other_lines"
}

if [ -n "$own_file" ]; then
  print_files "$own_file"
else
  case $kind in
    unit) print_unit_log ;;
    file) print_files "$name" ;;
    pod) print_pod_log ;;
    container) print_container_log ;;
    output) [ ! -f "/proc/$name/fd/2" ] || print_files "/proc/$name/fd/2" ;;
  esac
fi

case $kind in
  unit)
    section supervisor
    journal -o short-unix -n "$other_lines" _PID=1 "UNIT=$name"
    section unit
    timeout "$patience_seconds" systemctl show --property=ExecMainPID,MemoryMax,MemoryLimit -- "$name" 2>/dev/null
    ;;
  pod)
    section supervisor
    journal -o short-unix -n 20000 --since "-${seconds}s" -u kubelet -u rke2-server |
      grep -aE 'etcd|[Cc]group ?[Dd]river' | tail -n "$other_lines"
    ;;
esac
if [ -n "$record" ]; then
  section record
  head -c 20 -- "$record" 2>/dev/null
fi

# The journal also has the boots before this one.
if [ -n "$(journal -n 1 _TRANSPORT=kernel)" ]; then
  section kernel
  journal -o short-unix -n 20000 --since "-${seconds}s" _TRANSPORT=kernel | about_kernel_trouble
elif ring=$(dmesg 2>/dev/null); then
  section dmesg
  printf '%s\n' "$ring" | about_kernel_trouble
fi
read -r uptime _ </proc/uptime
section now "$(date +%s)" "$uptime"
