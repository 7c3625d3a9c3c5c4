# shellcheck shell=sh
# Functions that count the failed starts of a static pod.
#
# kubelet numbers the logs of a pod over its whole life, also across a stop, and deletes the older ones. So quorate
# records the number at which its own start begins. The record lies beside the logs, and kubelet deletes it with them.

. ./pods.sh

first_start_file=.quorate-first-start

# A process of this age has not failed at its start.
lasting_seconds=30

# record_first_start PROGRAM
# A full disk must not prevent the start, so this never fails.
record_first_start() {
  for log_folder in $(print_log_folders "$1"); do
    next_start=0
    for log_file in "$log_folder/$1/"*.log; do
      start_number=$(basename "$log_file" .log)
      case $start_number in *[!0-9]*) continue ;; esac
      [ "$start_number" -lt "$next_start" ] || next_start=$((start_number + 1))
    done
    echo "$next_start" 2>/dev/null >"$log_folder/$1/$first_start_file" || :
  done
}

# count_restarts MANIFEST
# Sets $restarts, after find_pod_state. They count only if the start before this one has ended under this manifest and
# this kubelet, and this one has not lasted yet.
# shellcheck disable=SC2034 # the caller reads restarts
count_restarts() {
  restarts=0
  [ -n "$pod_log" ] || return 0
  [ -z "$pod_pid" ] || [ "$(print_process_age "$pod_pid")" -lt "$lasting_seconds" ] || return 0
  start_number=$(basename "$pod_log" .log)
  case $start_number in *[!0-9]*) return 0 ;; esac
  is_recent_log "${pod_log%/*}/$((start_number - 1)).log" "$1" || return 0
  read -r first_start 2>/dev/null <"${pod_log%/*}/$first_start_file" || first_start=0
  case $first_start in '' | 0* | *[!0-9]*) first_start=0 ;; esac
  [ "$start_number" -le "$first_start" ] || restarts=$((start_number - first_start))
}
