# shellcheck shell=sh
# Functions that stop and start static pods by moving their manifests. kubelet reads every file in its folder, so a
# stopped manifest lies in a folder beside it.

. ../../scripts/lib/fail.sh
. ./pods.sh

# How long kubelet may take to give a pod up, beyond the grace time.
teardown_seconds=40

# park_manifest MANIFEST STOPPED_MANIFEST
park_manifest() {
  [ -f "$1" ] || return 0
  mkdir -p -- "${2%/*}"
  mv -fT -- "$1" "$2"
  sync -- "${1%/*}" "${2%/*}"
}

# has_sandbox PROGRAM UID
# While the sandbox of a pod runs, kubelet may start its container again.
has_sandbox() {
  [ -n "$(print_pids kubelet)" ] || return 1
  for uid in $2 $(print_log_folders "$1" | sed 's/.*_//'); do
    if grep -qs -F -e "pod$uid" /proc/[0-9]*/cgroup; then return 0; fi
  done
  return 1
}

# end_pod PROGRAM STOPPED_MANIFEST GRACE_TENTHS
# Waits until kubelet has given the pod up. SIGKILL after the grace time, which is in tenths of a second.
end_pod() {
  find_pod_process "$1" "$2"
  first_uid=
  if [ -n "$pod_pid" ]; then
    first_uid=$(print_pod_uid "$pod_pid")
    # kubelet sends the signal too, if it runs.
    kill -TERM "$pod_pid" 2>/dev/null || :
  fi
  begun=$(date +%s%1N)
  while [ -n "$pod_pid" ] || has_sandbox "$1" "$first_uid"; do
    waited=$(($(date +%s%1N) - begun))
    if [ "$waited" -gt "$(($3 + teardown_seconds * 10))" ]; then
      fail "kubelet still runs the pod of $1 without its manifest; see \`journalctl -u kubelet\`"
    fi
    if [ -n "$pod_pid" ] && [ "$waited" -ge "$3" ]; then kill -KILL "$pod_pid" 2>/dev/null || :; fi
    sleep 0.2
    find_pod_process "$1" "$2"
  done
}

# prepare_start PROGRAM MANIFEST STOPPED_MANIFEST
# Sets $is_parked when the stopped manifest is to be put in place. A pod that keeps failing is stopped for that.
# shellcheck disable=SC2034 # the caller reads is_parked
prepare_start() {
  is_parked=
  find_pod_state "$1" "$2" "$3"
  if [ -f "$2" ] && [ "$pod_state" != failed ]; then
    # kubeadm has written the manifest anew since it was stopped.
    forget_parked "$3"
    return 0
  fi
  park_manifest "$2" "$3"
  [ -f "$3" ] || return 0
  end_pod "$1" "$3" 10
  is_parked=1
}

# unpark_manifest MANIFEST STOPPED_MANIFEST
unpark_manifest() {
  mv -fT -- "$2" "$1"
  sync -- "${1%/*}"
  forget_parked "$2"
}

# forget_parked STOPPED_MANIFEST
forget_parked() {
  rm -f -- "$1" "$1.new"
  rmdir -- "${1%/*}" 2>/dev/null || :
}
