#!/bin/sh
# A part of a client's observation: the manifest and the process of kubeadm's API server. Changes nothing.
#
# Arguments: MANIFEST_FOLDER STOPPED_FOLDER PROGRAM:FILE...
#   The first program is the API server.
# Output: the sections "manifest MODE UID GID PATH", stacked, start, namesakes, process and variables
# Exit codes: 1 not root; otherwise the next part follows

. ../kubeadm/lib.sh
. ../places/static-pod/pods.sh
. ./process.sh

demand_root

for manifest in "$1/${3#*:}" "$2/${3#*:}"; do
  [ -f "$manifest" ] || continue
  section manifest "$(stat -L -c '%a %u %g' -- "$manifest")" "$(readlink -f -- "$manifest")"
  cat -- "$manifest"
  break
done

if [ -f "$1/etcd.yaml" ] || [ -f "$2/etcd.yaml" ]; then section stacked; fi

find_pod_log "${3%%:*}"
section start
printf '%s\n' "$pod_log"

section namesakes
print_pids "${3%%:*}"

find_pod_process "${3%%:*}" /dev/null 2>/dev/null
[ -z "$pod_pid" ] || print_process "$pod_pid"
