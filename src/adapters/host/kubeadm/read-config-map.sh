#!/bin/sh
# Prints one entry of a ConfigMap in kube-system, as the node's API server has it. Changes nothing.
#
# Arguments: SERVER NAME ENTRY
# Output: the entry
# Exit codes: 0 success; 83 no kubectl; otherwise that of kubectl

set -eu
. ../scripts/lib/fail.sh

command -v kubectl >/dev/null || fail_missing_program "etcd does not have it in clear, and the node has no kubectl"
kubectl --kubeconfig /etc/kubernetes/admin.conf --server "$1" --request-timeout 15s --namespace kube-system \
  get configmap "$2" --output "jsonpath={.data.$3}"
