#!/bin/sh
# Kills a member for a drill. kubelet starts it again.
#
# Arguments: MANIFEST
# Output: none
# Exit codes: 0 it was killed; 1 it does not run

. ../../scripts/lib/fail.sh
. ./pods.sh

find_pod_process etcd "$1"
[ -n "$pod_pid" ] || fail "etcd does not run"
kill -KILL "$pod_pid"
