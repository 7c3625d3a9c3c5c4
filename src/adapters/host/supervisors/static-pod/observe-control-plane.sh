#!/bin/sh
# A part of the observation: the control plane on a node, and whether its API server is ready. Changes nothing.
#
# Arguments: MANIFEST_FOLDER STOPPED_FOLDER PROGRAM:FILE...
#   The first program is the API server.
# Output: the sections control-plane, manifest-copies, readyz and api-server-log
# Exit codes: none; the next part follows

. ./pods.sh

manifest_folder=$1
stopped_folder=$2
shift 2

patience_seconds=3

# print_readyz ADDRESS:PORT
# Asks as kubelet's probe does: without a login, and without checking the certificate.
print_readyz() {
  if [ "$prober" = curl ]; then
    curl --silent --insecure --include --http1.1 --noproxy '*' --globoff \
      --max-time "$patience_seconds" "https://$1/readyz"
  else
    printf 'GET /readyz HTTP/1.0\r\n\r\n' | timeout "$patience_seconds" openssl s_client -quiet -connect "$1"
  fi
}

prober=
if command -v curl >/dev/null 2>&1; then
  prober=curl
elif command -v openssl >/dev/null 2>&1; then
  prober=openssl
fi

section control-plane
for pod in "$@"; do
  find_pod_process "${pod%%:*}" /dev/null
  place=absent
  [ ! -f "$stopped_folder/${pod#*:}" ] || place=stopped
  [ ! -f "$manifest_folder/${pod#*:}" ] || place=placed
  echo "${pod%%:*} $place $pod_pid"
done 2>/dev/null

section manifest-copies
for pod in "$@"; do
  grep -lsE -e "^ +component: ${pod%%:*}\$" -- "$manifest_folder"/* | grep -vxF -e "$manifest_folder/${pod#*:}"
done

if [ -n "$prober" ]; then
  section readyz
  find_pod_process "${1%%:*}" /dev/null 2>/dev/null
  if [ -n "$pod_pid" ]; then
    endpoint=$(sed -n "s/^.*kube-apiserver.advertise-address.endpoint: *[\"']*\([^\"' ]*\).*/\1/p" \
      "$manifest_folder/${1#*:}" 2>/dev/null)
    print_readyz "${endpoint:-127.0.0.1:6443}" 2>/dev/null | head -c 16384
  else
    find_pod_log "${1%%:*}"
    section api-server-log
    [ -z "$pod_log" ] || tail -n 3 -- "$pod_log" 2>/dev/null | cut -d ' ' -f 4-
  fi
fi
