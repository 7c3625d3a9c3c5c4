#!/bin/sh
# Starts those static pods that are stopped, keep failing, or have lost their etcd. Waits until kubelet has tried
# them, but not until they are ready.
#
# Arguments: ETCD_MANIFEST MANIFEST_FOLDER STOPPED_FOLDER PROGRAM:FILE...
#   The first program is the API server.
# Output: none
# Exit codes: 0 also when there is no such pod; 1 kubelet keeps a failed pod; otherwise that of what failed

set -eu
. ./end-back-off.sh
. ./manifests.sh
. ./readyz.sh

etcd_manifest=$1
manifest_folder=$2
stopped_folder=$3
shift 3

# has_lost_etcd PROGRAM MANIFEST
# An API server that has lived through an outage of its member dials it again only every two minutes.
has_lost_etcd() {
  find_pod_process etcd "$etcd_manifest"
  [ -n "$pod_pid" ] && [ -n "$prober" ] || return 1
  etcd_age=$(print_process_age "$pod_pid")
  find_pod_process "$1" /dev/null
  [ -n "$pod_pid" ] && [ "$(print_process_age "$pod_pid")" -gt "$((etcd_age + 10))" ] || return 1
  case $(print_readyz "$2" 2>/dev/null) in
    '' | *'[-]etcd'*) return 0 ;;
    *) return 1 ;;
  esac
}

if has_lost_etcd "${1%%:*}" "$manifest_folder/${1#*:}"; then
  park_manifest "$manifest_folder/${1#*:}" "$stopped_folder/${1#*:}"
fi

for pod in "$@"; do
  prepare_start "${pod%%:*}" "$manifest_folder/${pod#*:}" "$stopped_folder/${pod#*:}"
  [ -z "$is_parked" ] || unpark_manifest "$manifest_folder/${pod#*:}" "$stopped_folder/${pod#*:}"
done
end_back_off "$manifest_folder" "$@"
