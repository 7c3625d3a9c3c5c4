#!/bin/sh
# A part of the observation: the control plane on a node, and whether its API server is ready. Changes nothing.
#
# Arguments: MANIFEST_FOLDER STOPPED_FOLDER PROGRAM:FILE...
#   The first program is the API server.
# Output: the sections control-plane, manifest-copies, readyz and api-server-log
# Exit codes: none; the next part follows

. ./pods.sh
. ./readyz.sh

manifest_folder=$1
stopped_folder=$2
shift 2

section control-plane
for pod in "$@"; do
  find_pod_process "${pod%%:*}" /dev/null
  place=absent
  [ ! -f "$stopped_folder/${pod#*:}" ] || place=stopped
  [ ! -f "$manifest_folder/${pod#*:}" ] || place=placed
  echo "${pod%%:*} $place $pod_pid"
done 2>/dev/null

section manifest-copies
for pod in "$@"; do
  grep -lsE -e "^ +component: ${pod%%:*}\$" -- "$manifest_folder"/* | grep -vxF -e "$manifest_folder/${pod#*:}"
done

if [ -n "$prober" ]; then
  section readyz
  find_pod_process "${1%%:*}" /dev/null 2>/dev/null
  if [ -n "$pod_pid" ]; then
    print_readyz "$manifest_folder/${1#*:}" 2>/dev/null
  else
    find_pod_log "${1%%:*}"
    section api-server-log
    [ -z "$pod_log" ] || tail -n 3 -- "$pod_log" 2>/dev/null | cut -d ' ' -f 4-
  fi
fi
