#!/usr/bin/env bash
# Prints the keys below /kept/ as "KEY VALUE", with a linearizable read, and those of the v2 store as "v2:KEY VALUE".
#
#   read-keys.sh BINARIES FLAG-OF-ETCDCTL...
set -euo pipefail
binaries=$1
shift
"$binaries/etcdctl" "$@" get --prefix /kept/ | paste -d ' ' - -

tls=()
for flag in "$@"; do
  case $flag in
    --endpoints=*) url=${flag#*=} ;;
    --cacert=* | --cert=* | --key=*) tls+=("${flag%%=*}" "${flag#*=}") ;;
  esac
done
# A member without the v2 API answers with 404.
curl --silent --max-time 10 "${tls[@]}" "$url/v2/keys/kept?quorum=true" |
  { grep -o '"key":"[^"]*","value":"[^"]*"' || true; } | sed -E 's/"key":"(.*)","value":"(.*)"/v2:\1 \2/'
