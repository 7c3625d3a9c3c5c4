#!/bin/sh
# Lets kubeadm make a control-plane node from the CAs that are in place. kubelet never sees the manifests: etcd would
# found an empty cluster. That of etcd comes last, so a node without it gets all of this again.
#
# Arguments: FOLDER MANIFEST_FOLDER STOPPED_FOLDER ETCD_FILE SERVER MOUNTED_FOLDER...
#   FOLDER  has kubeadm.yaml, and the patches that it names
#   SERVER  the URL of this node's API server
# Output: none
# Exit codes: 0 success; 1 not root, or a phase of kubeadm failed; otherwise that of what failed

set -eu
. ./lib.sh

folder=$1
manifest_folder=$2
stopped_folder=$3
etcd_file=$4
server=$5
shift 5

made=$folder/manifests
kubelet_login=/etc/kubernetes/kubelet.conf

# keep_stopped MADE_FILE FILE
keep_stopped() {
  [ ! -f "$manifest_folder/$2" ] && [ ! -f "$stopped_folder/$2" ] || return 0
  cp -p -- "$made/$1" "$stopped_folder/$2.new"
  sync -- "$stopped_folder/$2.new"
  mv -fT -- "$stopped_folder/$2.new" "$stopped_folder/$2"
}

demand_root
umask 022
mkdir -p -- /etc/kubernetes/manifests "$manifest_folder" "$stopped_folder" "$made" "$@"
chmod 700 -- "$folder"
# The script of a killed run may still be at work.
exec 9<"$folder"
flock 9
[ ! -f "$manifest_folder/$etcd_file" ] && [ ! -f "$stopped_folder/$etcd_file" ] || exit 0

run_phase "$folder/kubeadm.yaml" certs all
# After an interruption, kubelet's file may name another server than kubeadm expects.
[ ! -f "$folder/server" ] || rm -f -- "$kubelet_login"
run_phase "$folder/kubeadm.yaml" kubeconfig all
run_phase_with "$made" /etc/kubernetes/manifests "$folder/kubeadm.yaml" etcd local
run_phase_with "$made" /etc/kubernetes/manifests "$folder/kubeadm.yaml" control-plane all

# As after `kubeadm join`, kubelet uses the node's own API server: controlPlaneEndpoint may not lead here yet.
echo "$server" >"$folder/server"
(umask 077 && print_with_server "$server" "$kubelet_login" >"$kubelet_login.new")
mv -fT -- "$kubelet_login.new" "$kubelet_login"
run_phase "$folder/kubeadm.yaml" kubelet-start

sync -f -- /etc/kubernetes "$folder" /var/lib/kubelet
for program in kube-apiserver kube-controller-manager kube-scheduler; do
  keep_stopped "$program.yaml" "$program.yaml"
done
keep_stopped etcd.yaml "$etcd_file"
sync -- "$stopped_folder"
