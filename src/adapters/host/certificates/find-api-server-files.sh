#!/bin/sh
# Finds the units and the manifests of static pods that may start kube-apiserver. Changes nothing.
#
# Arguments: none
# Output: one path on each line
# Exit codes: 0

configured=$(sed -n "s,^staticPodPath: *[\"']*\(/[^\"' ]*\).*,\1,p" /var/lib/kubelet/config.yaml 2>/dev/null)
manifests=${configured:-/etc/kubernetes/manifests}

grep -ls -e '^ExecStart=.*kube-apiserver' -- /etc/systemd/system/*.service /usr/lib/systemd/system/*.service \
  /lib/systemd/system/*.service
grep -ls -e kube-apiserver -- "${manifests%/}"/*
exit 0
