#!/bin/sh
# Looks for what a new node needs. Changes nothing.
#
# Arguments: none
# Output: "missing PROGRAM" for each that it lacks, and "kubeadm VERSION"
# Exit codes: 0

for program in kubeadm kubelet systemctl unshare flock; do
  command -v "$program" >/dev/null || echo "missing $program"
done
echo "kubeadm $(kubeadm version --output short 2>/dev/null)"
