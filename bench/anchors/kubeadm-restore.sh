#!/bin/bash
# The steps of Kubernetes' page "Operating etcd clusters", for three stacked members, on all nodes in parallel: stop the
# API servers, restore every member, start the API servers, and restart the other components.
# $1: ssh_config, $2: the snapshot, then NAME=ADDRESS of each node. The nodes have etcdutl already.
set -eu
config=$1
snapshot=$2
shift 2
nodes=("$@")
cluster=$(for node in "${nodes[@]}"; do echo "${node%=*}=https://${node#*=}:2380"; done | paste -sd ,)
token=restore-$RANDOM$RANDOM

# everywhere FUNCTION: calls it with each node's name and address
everywhere() {
  local jobs=()
  for node in "${nodes[@]}"; do
    "$1" "${node%=*}" "${node#*=}" &
    jobs+=($!)
  done
  for job in "${jobs[@]}"; do wait "$job"; done
}

on() { ssh -F "$config" "root@$1" "set -eu; $2"; }

upload() { scp -q -F "$config" "$snapshot" "root@$2:/root/snapshot.db"; }

stop_api_server() {
  on "$2" 'mkdir -p /root/manifests; mv /etc/kubernetes/manifests/kube-*.yaml /root/manifests
    while pgrep -x kube-apiserver >/dev/null; do sleep 0.2; done'
}

restore() {
  on "$2" "mv /etc/kubernetes/manifests/etcd.yaml /root/manifests
    while pgrep -x etcd >/dev/null; do sleep 0.2; done
    mv /var/lib/etcd /var/lib/etcd.$token
    etcdutl snapshot restore /root/snapshot.db --data-dir /var/lib/etcd --name $1 --initial-cluster $cluster \
      --initial-cluster-token $token --initial-advertise-peer-urls https://$2:2380 \
      --bump-revision 1000000000 --mark-compacted >/dev/null 2>&1"
}

start() {
  on "$2" "mv /root/manifests/*.yaml /etc/kubernetes/manifests
    until printf 'GET /readyz HTTP/1.0\r\n\r\n' | timeout 3 openssl s_client -quiet -connect $2:6443 2>/dev/null |
      grep -q '^HTTP/1.. 200'; do sleep 0.5; done"
}

everywhere upload
everywhere stop_api_server
everywhere restore
everywhere start
