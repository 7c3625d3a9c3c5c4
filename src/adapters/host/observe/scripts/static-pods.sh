#!/bin/sh
# A part of the observation: the manifests of static pods that name etcd.
#
# Arguments: none
# Output: a section "static-pod PATH" with the first 256 KiB of each manifest
# Exit codes: none; the next part follows

kubelet_configuration=/var/lib/kubelet/config.yaml
# `etcd` as a word or at the end of a path. The API server's manifest has only `--etcd-servers` and the like.
names_etcd="(^|[ \"'/[])etcd([]\"', ]|\$)"

configured_folder=
if [ -f "$kubelet_configuration" ]; then
  configured_folder=$(sed -n "s,^staticPodPath: *[\"']*\(/[^\"' ]*\).*,\1,p" "$kubelet_configuration" 2>/dev/null)
fi

# The first two are where the kubelets of kubeadm and RKE2 read static pods.
for folder in /etc/kubernetes/manifests /var/lib/rancher/rke2/agent/pod-manifests \
  ${configured_folder:+"${configured_folder%/}"}; do
  # kubelet reads every file whose name has no leading dot, also a copy such as etcd.yaml.bak.
  for manifest in "$folder" "$folder"/*; do
    [ -f "$manifest" ] || continue
    grep -qsE -e "$names_etcd" -- "$manifest" || continue
    section static-pod "$manifest"
    head -c 262144 -- "$manifest"
  done
done
