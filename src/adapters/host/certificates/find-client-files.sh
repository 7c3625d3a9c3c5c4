#!/bin/sh
# Finds the units and the manifests of static pods that may start a program. Changes nothing.
#
# Arguments: PROGRAM
# Output: one path on each line
# Exit codes: 0

program=$1

configured=$(sed -n "s,^staticPodPath: *[\"']*\(/[^\"' ]*\).*,\1,p" /var/lib/kubelet/config.yaml 2>/dev/null)
manifests=${configured:-/etc/kubernetes/manifests}

grep -ls -e "^ExecStart=.*$program" -- /etc/systemd/system/*.service /usr/lib/systemd/system/*.service \
  /lib/systemd/system/*.service
grep -ls -e "$program" -- "${manifests%/}"/*
exit 0
