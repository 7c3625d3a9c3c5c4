#!/bin/sh
# Prints the end of a member's log, of its supervisor's and of the kernel's. It changes nothing.
#
# The newest lines matter most, and a time limit cuts off what is printed last. So the journal is printed in reverse,
# and of a log that can only be read forwards, a few of the newest lines come first.
#
# Arguments: LINES BYTES SECONDS FILE KIND NAME [RECORD]
#   SECONDS  how far back the journal is searched for lines of the kernel and of kubelet
#   FILE     the file to which etcd writes its log itself, or ""
#   KIND     "unit", "file", "pod", "container" or "output"
#   NAME     the unit, the file, "", the container's ID or the process ID
#   RECORD   a file that begins with the ID of the last process
# Output: the sections newest, log, start, supervisor, unit, record, kernel, dmesg, denials, cut and now, as far as they
#   can be read. A section with the word "reversed" has its newest entry first
# Exit codes: 0

. ./runtimes.sh
. ./time-limit.sh
. ../places/static-pod/pod-logs.sh

lines=$1
bytes=$2
seconds=$3
own_file=$4
kind=$5
name=$6
record=${7-}

patience_seconds=4
log_seconds=10
newest_lines=100
start_lines=100
other_lines=200
# The last start is searched in this much of the end of a file.
searched_bytes=67108864

# journal PART OPTION...
journal() {
  journal_part=$1
  shift
  limited "$patience_seconds" "$journal_part" journalctl --quiet --no-pager "$@" 2>/dev/null
}

# Reads a log, and prints the first lines of its last start. Where fewer follow it, they are in the log's end anyway.
last_start() {
  grep -a -A "$start_lines" -F -e '"starting an etcd server"' -e 'etcdmain: etcd Version' |
    tail -n "$((start_lines + 1))" | head -c 524288
}

# print_files FILE...
# The oldest file comes first.
print_files() {
  section newest
  limited "$patience_seconds" newest tail -q -n "$newest_lines" -- "$@" 2>/dev/null | tail -c 262144
  section log
  limited "$log_seconds" log tail -q -c "$bytes" -- "$@" 2>/dev/null | tail -n "$lines" | tail -c "$bytes"
  section start
  limited "$patience_seconds" start tail -q -c "$searched_bytes" -- "$@" 2>/dev/null | last_start
}

print_unit_log() {
  section log reversed
  limited "$log_seconds" log journalctl --quiet --no-pager --reverse -o short-iso-precise -n "$lines" -u "$name" \
    2>/dev/null | head -c "$bytes"
  invocation=$(limited "$patience_seconds" start systemctl show --value --property=InvocationID -- "$name" 2>/dev/null)
  [ -n "$invocation" ] || return 0
  section start
  journal start -o short-iso-precise "_SYSTEMD_INVOCATION_ID=$invocation" | head -n "$start_lines" | head -c 524288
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
    limited "$log_seconds" runtime "$runtime" inspect "$name" >/dev/null 2>&1 || continue
    section newest
    limited "$patience_seconds" newest "$runtime" logs --timestamps --tail "$newest_lines" "$name" 2>&1 | tail -c 262144
    section log
    limited "$log_seconds" log "$runtime" logs --timestamps --tail "$lines" "$name" 2>&1 | tail -c "$bytes"
    section start
    limited "$patience_seconds" start "$runtime" logs --timestamps --tail 20000 "$name" 2>&1 | last_start
    return 0
  done
}

print_member_log() {
  if [ -n "$own_file" ]; then
    print_files "$own_file"
    return 0
  fi
  case $kind in
    unit) print_unit_log ;;
    file) print_files "$name" ;;
    pod) print_pod_log ;;
    container) print_container_log ;;
    output) [ ! -f "/proc/$name/fd/2" ] || print_files "/proc/$name/fd/2" ;;
  esac
}

print_supervisor_log() {
  case $kind in
    unit)
      section supervisor reversed
      journal supervisor --reverse -o short-unix -n "$other_lines" _PID=1 "UNIT=$name"
      section unit
      limited "$patience_seconds" supervisor systemctl show --property=ExecMainPID,MemoryMax,MemoryLimit -- "$name" \
        2>/dev/null
      ;;
    pod)
      section supervisor reversed
      journal supervisor --reverse -o short-unix -n 20000 --since "-${seconds}s" -u kubelet -u rke2-server |
        grep -aE 'etcd|[Cc]group ?[Dd]river' | head -n "$other_lines"
      ;;
  esac
}

about_kernel_trouble() {
  grep -aiE -e 'out of memory|oom[-_]kill|killed process|i/o error|blocked for more than|soft lockup|read-only' \
    -e '(ext4-fs|xfs|btrfs|nvme|ata[0-9]).*(error|corrupt|shut ?down|timeout|reset)' -e 'avc: +denied.*etcd'
}

print_kernel_log() {
  # The journal also has the boots before this one.
  if [ -n "$(journal kernel -n 1 _TRANSPORT=kernel)" ]; then
    section kernel reversed
    journal kernel --reverse -o short-unix -n 20000 --since "-${seconds}s" _TRANSPORT=kernel |
      about_kernel_trouble | head -n "$other_lines"
  elif ring=$(dmesg 2>/dev/null); then
    section dmesg
    printf '%s\n' "$ring" | about_kernel_trouble | tail -n "$other_lines"
  fi
}

# While auditd runs, SELinux's denials are in its file, and not in the kernel's log.
print_denials() {
  [ -r /var/log/audit/audit.log ] || return 0
  section denials
  limited "$patience_seconds" denials tail -c 4194304 /var/log/audit/audit.log 2>/dev/null |
    grep -aE 'avc: +denied.*etcd' | tail -n 20
}

print_logs() {
  print_member_log
  print_supervisor_log
  if [ -n "$record" ]; then
    section record
    head -c 20 -- "$record" 2>/dev/null
  fi
  print_kernel_log
  print_denials
}

noting_cuts print_logs
read -r uptime _ </proc/uptime
section now "$(date +%s)" "$uptime"
