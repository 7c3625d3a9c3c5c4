#!/bin/sh
# Ends the process of kubeadm's API server, so that kubelet starts it with the present manifest and files. The manifest
# of a running pod stays in place, so an interruption does not leave it stopped.
#
# Arguments: MANIFEST_FOLDER STOPPED_FOLDER PROGRAM:FILE...
#   The first program is the API server. The others are left alone.
# Output: none
# Exit codes: 0 success; 1 kubelet keeps a failed pod; otherwise that of what failed

set -eu
. ../places/static-pod/end-back-off.sh
. ../places/static-pod/manifests.sh

program=${3%%:*}
manifest=$1/${3#*:}
parked=$2/${3#*:}

# end_process PID
# An API server stops listening at once, and then waits a minute for its watches. With a delay for its balancer, it
# gets as long as kubelet would give it.
end_process() {
  tenths_left=50
  if grep -qs -e --shutdown-delay-duration "/proc/$1/cmdline"; then tenths_left=300; fi
  kill -TERM "$1" 2>/dev/null || return 0
  while [ "$tenths_left" -gt 0 ]; do
    [ -d "/proc/$1" ] || return 0
    sleep 0.2
    tenths_left=$((tenths_left - 2))
  done
  kill -KILL "$1" 2>/dev/null || :
}

find_pod_process "$program" /dev/null
if [ -n "$pod_pid" ]; then
  end_process "$pod_pid"
else
  prepare_start "$program" "$manifest" "$parked"
  [ -z "$is_parked" ] || unpark_manifest "$manifest" "$parked"
  end_back_off "$1" "$3"
fi
