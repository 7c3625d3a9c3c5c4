#!/usr/bin/env bash
# Prints the keys below /kept/ that etcd serves on a copy of a data directory, also those that only its WAL has. If etcd
# does not start on the copy, it is tried without its database. Run it in a network namespace of its own.
#
#   read-directory.sh BINARIES DIRECTORY WORK [FLAG OF ETCDCTL]...
set -uo pipefail
binaries=$1 directory=$2 work=$3
flags=(--dial-timeout 300ms --command-timeout 500ms "${@:4}")
ip link set lo up

serve() {
  "$binaries/etcd" --data-dir "$work/data" --force-new-cluster --heartbeat-interval 20 --election-timeout 200 \
    >>"$work/log" 2>&1 &
  local pid=$! code=1
  for _ in $(seq 100); do
    kill -0 "$pid" 2>/dev/null || break
    "$binaries/etcdctl" "${flags[@]}" get /kept/ --prefix --keys-only 2>/dev/null && code=0 && break
  done
  kill -9 "$pid" 2>/dev/null
  wait "$pid" 2>/dev/null
  # etcd has accepted this WAL, but drops the last writes, whose commit it had not recorded yet.
  [ "$code" -ne 0 ] || head -qc 4M "$directory"/member/wal/*.wal | grep -ao '/kept/[0-9]*-m[0-9]'
  rm -rf "$work/data"
  return "$code"
}

cp -a --sparse=always "$directory" "$work/data" || exit 0
serve && exit 0
cp -a --sparse=always "$directory" "$work/data" && rm -rf "$work/data/member/snap"
serve || true
