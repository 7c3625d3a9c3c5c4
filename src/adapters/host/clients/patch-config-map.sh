#!/bin/sh
# Patches a ConfigMap in kube-system, through the node's API server.
#
# Arguments: SERVER NAME
# Input: a JSON patch
# Output: that of kubectl
# Exit codes: that of kubectl

# kubectl opens the patch by its name, which works for a pipe and not for a socket.
cat | kubectl --kubeconfig /etc/kubernetes/admin.conf --server "$1" --request-timeout 15s --namespace kube-system \
  patch configmap "$2" --type json --patch-file /dev/stdin
