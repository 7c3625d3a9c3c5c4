# shellcheck shell=sh
# Ends kubelet's back-off for pods whose manifests have just got their place.
#
# kubelet remembers a pod's restarts beyond the removal of its manifest, as long as the last container exists. After a
# crash loop it then delays the start by up to five minutes. It keeps that count only in memory.

. ../../scripts/lib/fail.sh
. ./end-pods.sh
. ./pods.sh

# In tenths of a second. A start without a back-off takes less.
back_off_after=150

# is_held_back PROGRAM MANIFEST
# A pod without a log has never run here, and may be waiting for its image.
is_held_back() {
  find_pod_state "$1" "$2" /dev/null
  [ "$pod_state" = starting ] && [ -n "$pod_log" ]
}

# end_back_off MANIFEST_FOLDER PROGRAM:FILE...
# Waits until kubelet has tried each pod, and restarts kubelet if that takes too long.
end_back_off() {
  placed_in=$1
  shift
  read_tenths
  placed_at=$tenths
  for placed in "$@"; do
    while is_held_back "${placed%%:*}" "$placed_in/${placed#*:}"; do
      read_tenths
      if [ "$((tenths - placed_at))" -gt "$back_off_after" ]; then
        systemctl restart kubelet || fail "kubelet delays the pod of ${placed%%:*}, and could not be restarted"
        return 0
      fi
      sleep 0.2
    done
  done
}
