#!/bin/sh
# Starts those static pods that are stopped or keep failing. Does not wait for them.
#
# Arguments: MANIFEST_FOLDER STOPPED_FOLDER PROGRAM:FILE...
# Output: none
# Exit codes: 0 also when there is no such pod; 1 kubelet keeps a failed pod; otherwise that of what failed

set -eu
. ./manifests.sh

manifest_folder=$1
stopped_folder=$2
shift 2

for pod in "$@"; do
  prepare_start "${pod%%:*}" "$manifest_folder/${pod#*:}" "$stopped_folder/${pod#*:}"
  [ -z "$is_parked" ] || unpark_manifest "$manifest_folder/${pod#*:}" "$stopped_folder/${pod#*:}"
done
