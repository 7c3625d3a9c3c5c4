#!/bin/sh
# Stops static pods, also beyond a reboot: their manifests leave kubelet's folder.
#
# Arguments: GRACE_TENTHS MANIFEST_FOLDER STOPPED_FOLDER PROGRAM:FILE...
#   GRACE_TENTHS  tenths of a second from SIGTERM to SIGKILL
# Output: none
# Exit codes: 0 also when there is no such pod; 1 kubelet keeps a pod; otherwise that of what failed

set -eu
. ./manifests.sh

grace_tenths=$1
manifest_folder=$2
stopped_folder=$3
shift 3

for pod in "$@"; do
  park_manifest "$manifest_folder/${pod#*:}" "$stopped_folder/${pod#*:}"
done
end_pods "$grace_tenths" "$stopped_folder" "$@"
