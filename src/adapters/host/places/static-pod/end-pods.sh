# shellcheck shell=sh
# Functions that wait until kubelet has given up the pods whose manifests have left its folder.
#
# A kubelet that has not reached an API server since its own start ignores the removal of a manifest, and goes on
# starting the pod. That is its state after a power failure with a broken etcd. Only a restart of kubelet ends this.

. ../../scripts/lib/fail.sh
. ./pods.sh

# In tenths of a second after the grace time.
restart_kubelet_after=80
give_up_after=500

# Sets $tenths to the tenths of a second since the boot. Only GNU's `date` cuts nanoseconds to a width.
read_tenths() {
  read -r since_boot _ </proc/uptime
  tenths=$((${since_boot%.*} * 10 + 1${since_boot#*.} / 10 - 10))
}

# kubelet_holds PROGRAM STOPPED_MANIFEST
# kubelet removes a pod's volumes when it has given the pod up.
kubelet_holds() {
  kubelet_pid=$(print_pids kubelet | head -n 1)
  [ -n "$kubelet_pid" ] && [ -f "$2" ] && [ -z "$is_kubelet_new" ] || return 1
  stopped_age=$(print_file_age %Z "$2") || return 1
  [ "$(print_process_age "$kubelet_pid")" -ge "$((stopped_age - 1))" ] || return 1
  kubelet_root=$(tr '\000' ' ' <"/proc/$kubelet_pid/cmdline" | sed -n 's/.*--root-dir[= ]\([^ ]*\).*/\1/p')
  for uid in $(print_log_folders "$1" | sed 's/.*_//') $running_uids; do
    for part in volumes "containers/$1"; do
      [ -d "${kubelet_root:-/var/lib/kubelet}/pods/$uid/$part" ] || continue 2
    done
    return 0
  done
  return 1
}

# signal_pods SIGNAL STOPPED_FOLDER PROGRAM:FILE...
# Sets $remaining to a pod that still has a process, or that kubelet holds. The signal 0 only looks.
signal_pods() {
  signal=$1
  folder=$2
  shift 2
  remaining=
  for ending in "$@"; do
    find_pod_process "${ending%%:*}" "$folder/${ending#*:}"
    if [ -n "$pod_pid" ]; then
      [ "$signal" != TERM ] || running_uids="$running_uids $(print_pod_uid "$pod_pid")"
      kill "-$signal" "$pod_pid" 2>/dev/null || :
      remaining=${ending%%:*}
    elif [ -z "$remaining" ] && kubelet_holds "${ending%%:*}" "$folder/${ending#*:}"; then
      remaining=${ending%%:*}
    fi
  done
}

# end_pods GRACE_TENTHS STOPPED_FOLDER PROGRAM:FILE...
# SIGTERM, and SIGKILL after the grace time, which is in tenths of a second.
end_pods() {
  grace=$1
  shift
  running_uids=
  is_kubelet_new=
  read_tenths
  begun=$tenths
  signal_pods TERM "$@"
  while [ -n "$remaining" ]; do
    read_tenths
    late=$((tenths - begun - grace))
    [ "$late" -le "$give_up_after" ] || fail "the pod of $remaining does not end without its manifest"
    if [ "$late" -gt "$restart_kubelet_after" ] && [ -z "$is_kubelet_new" ] && [ -n "$(print_pids kubelet)" ]; then
      systemctl restart kubelet || fail "kubelet keeps the pod of $remaining, and could not be restarted"
      is_kubelet_new=1
      # The runtime may just be starting a container for the old kubelet.
      sleep 1
    fi
    sleep 0.2
    if [ "$late" -ge 0 ]; then signal_pods KILL "$@"; else signal_pods 0 "$@"; fi
  done
}
