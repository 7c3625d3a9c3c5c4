#!/bin/sh
# Lets kubeadm finish a node of prepare-node.sh, whose API server is ready.
#
# Arguments: FOLDER
# Output: none
# Exit codes: 0 success; 1 not root, or a phase of kubeadm failed; otherwise that of what failed

set -eu
. ./lib.sh

folder=$1
admin_login=/etc/kubernetes/admin.conf
# kubelet renews this certificate by itself, but not the one that kubeadm has put into its kubeconfig.
rotated=/var/lib/kubelet/pki/kubelet-client-current.pem
patience_seconds=240

demand_root
(umask 077 && print_with_server "$(cat -- "$folder/server")" "$admin_login" >"$folder/admin.conf")
run_phase_with "$folder/admin.conf" "$admin_login" "$folder/kubeadm.yaml" mark-control-plane
# Without this file, `kubeadm upgrade` reads the runtime's socket from an annotation, which this phase writes.
if [ ! -f /var/lib/kubelet/instance-config.yaml ]; then
  run_phase_with "$folder/admin.conf" "$admin_login" "$folder/kubeadm.yaml" upload-config kubelet
fi

if grep -q '^rotateCertificates: true' /var/lib/kubelet/config.yaml; then
  begun=$(date +%s)
  until [ -f "$rotated" ]; do
    if [ "$(($(date +%s) - begun))" -gt "$patience_seconds" ]; then
      fail "kubelet has got no certificate of its own in $patience_seconds s; see \`journalctl -u kubelet\`"
    fi
    sleep 1
  done
  run_phase "$folder/kubeadm.yaml" kubelet-finalize all
fi
rm -- "$folder/kubeadm.yaml"
rm -r -- "$folder"
