# shellcheck shell=sh
# Functions that find static pods without the container runtime, by their processes and kubelet's log files.

. ./pod-logs.sh

# print_pids PROGRAM
# The kernel keeps 15 characters of a program's name.
print_pids() {
  grep -lxs -F -e "$(printf %.15s "$1")" /proc/[0-9]*/comm | cut -d / -f 3
}

# print_pod_uid PID
# The UID of a static pod has no dashes. Prints nothing for any other process, or for one that has just ended.
print_pod_uid() {
  sed -nE '/kubepods/{s,.*pod([0-9a-f]{32})[./].*,\1,p;T;q;}' "/proc/$1/cgroup" 2>/dev/null || :
}

# has_argument ARGUMENT
# Reads one argument from each line. Any will do for an empty ARGUMENT.
has_argument() {
  if [ -n "$1" ]; then grep -q -x -F -e "$1"; else grep -q .; fi
}

# find_pod_process PROGRAM MANIFEST
# Sets $pod_pid. Of several etcds, it is the one with the data folder of the manifest.
find_pod_process() {
  pod_pid=
  # A comment is no argument, and kubelet replaces a $(VARIABLE).
  own_flag=$(sed -E -e 's/(^|[[:space:]])#.*//' -e '/\$\(/d' "$2" 2>/dev/null |
    grep -o -m 1 -e "--data-dir=[^],\"'[:space:]]*") || :
  for candidate in $(print_pids "$1"); do
    [ -n "$(print_pod_uid "$candidate")" ] || continue
    # A zombie has an empty command line.
    tr '\000' '\n' 2>/dev/null <"/proc/$candidate/cmdline" | has_argument "$own_flag" || continue
    pod_pid=$candidate
    return 0
  done
}

# print_log_folders PROGRAM
# kubelet has one for each version of the manifest. Its name ends with the pod's UID.
print_log_folders() {
  for log_folder in "$pod_logs/kube-system_$1-"*; do
    case ${log_folder##*_} in *-*) continue ;; esac
    case $log_folder in *_etcd-events-*) continue ;; esac
    if [ -d "$log_folder" ]; then echo "$log_folder"; fi
  done
}

# find_pod_log PROGRAM
# Sets $pod_log to the log of the last start.
find_pod_log() {
  pod_log=
  for log_folder in $(print_log_folders "$1"); do
    for log_file in "$log_folder/$1/"*.log; do
      [ -f "$log_file" ] || continue
      # shellcheck disable=SC3013 # dash, bash and busybox have -nt
      if [ -z "$pod_log" ] || [ "$log_file" -nt "$pod_log" ]; then pod_log=$log_file; fi
    done
  done
}

# print_process_age PID
# In seconds.
print_process_age() {
  read -r process_status 2>/dev/null <"/proc/$1/stat" || process_status=
  read -r uptime _ </proc/uptime
  # shellcheck disable=SC2086 # split into fields on purpose
  set -- ${process_status##*) }
  echo $((${uptime%.*} - ${20:-0} / 100))
}

# print_file_age FORMAT FILE
# In seconds, by the time that FORMAT makes `stat` print. Fails for a file that is gone: kubelet deletes old logs at any
# moment, and arithmetic on an empty value would end the whole shell.
print_file_age() {
  file_time=$(stat -c "$1" -- "$2" 2>/dev/null) || return 1
  echo "$(($(date +%s) - file_time))"
}

# How long kubelet may take to start a pod, after its own start or a change of the manifest.
start_seconds=120

# find_pod_state PROGRAM MANIFEST STOPPED_MANIFEST
# Sets $pod_state to running, starting, failed or stopped, and $pod_pid, $pod_log and $kubelet_pid.
# shellcheck disable=SC2034 # the caller reads pod_state
find_pod_state() {
  if [ -f "$2" ]; then find_pod_process "$1" "$2"; else find_pod_process "$1" "$3"; fi
  find_pod_log "$1"
  kubelet_pid=$(print_pids kubelet | head -n 1)
  if [ -n "$pod_pid" ]; then
    pod_state=running
  elif [ ! -f "$2" ]; then
    pod_state=stopped
  elif [ -n "$kubelet_pid" ] && is_about_to_start "$2"; then
    pod_state=starting
  else
    pod_state=failed
  fi
}

# is_about_to_start MANIFEST
# kubelet has got its reason to start the pod a short time ago, and no start has ended since.
is_about_to_start() {
  placed_age=$(print_file_age %Z "$1") || return 1
  [ "$placed_age" -lt "$start_seconds" ] || [ "$(print_process_age "$kubelet_pid")" -lt "$start_seconds" ] || return 1
  # The runtime creates the log shortly before the process.
  [ ! -s "$pod_log" ] || ! is_recent_log "$pod_log" "$1"
}

# is_recent_log LOG MANIFEST
# It was written after the manifest got its place, and after kubelet's own start.
is_recent_log() {
  [ -f "$1" ] && [ -f "$2" ] && [ -n "$kubelet_pid" ] || return 1
  { TZ=UTC0 stat -c %z -- "$2" && TZ=UTC0 stat -c %y -- "$1"; } | sort -c 2>/dev/null || return 1
  log_age=$(print_file_age %Y "$1") || return 1
  [ "$log_age" -le "$(print_process_age "$kubelet_pid")" ]
}
