#!/usr/bin/env bash
# Tries to get a broken cluster's keys back with etcd's own programs alone, each way on a copy of the data.
#
#   by-hand.sh BINARIES WORK KEYS LOGIN NAME,DATA,CLIENT-PORT,PEER-URL...
#
# KEYS is the number of keys that were written: a way that gets them all ends the search. LOGIN is USER:PASSWORD, or
# empty. Each way that serves leaves its keys in WORK/WAY.keys, one "KEY VALUE" per line. The members must be stopped.
set -uo pipefail
binaries=$1 work=$2 all_keys=$3 login=$4
shift 4
members=("$@")
here=$(dirname "$0")
# Seconds for running processes to serve.
timeout_seconds=20
pids=()

stop_all() {
  [ ${#pids[@]} -eq 0 ] || kill -KILL "${pids[@]}" 2>/dev/null
  wait 2>/dev/null
  pids=()
  rm -rf "$work/data"
}
trap stop_all EXIT

# Sets name, data, port and peer.
select_member() {
  IFS=, read -r name data port peer <<<"$1"
}

# The files *.tmp are preallocated space, which etcd removes at its start.
copy_member() {
  mkdir -p "$work/data/$name/member/wal"
  cp -r "$data/member/snap" "$work/data/$name/member/"
  cp "$data"/member/wal/*.wal "$work/data/$name/member/wal/"
}

start_member() {
  local v2=()
  case $("$binaries/etcd" --version) in *"Version: 3."[45].*) v2=(--enable-v2) ;; esac
  "$binaries/etcd" --name "$name" --data-dir "$work/data/$name" "${v2[@]}" \
    --listen-client-urls "http://127.0.0.1:$port" --advertise-client-urls "http://127.0.0.1:$port" \
    --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" --initial-cluster "$name=$peer" --peer-auto-tls \
    --heartbeat-interval 40 --election-timeout 400 "$@" >>"$work/$way-$name.log" 2>&1 &
  pids+=($!)
}

running() {
  local pid count=0
  for pid in "${pids[@]}"; do kill -0 "$pid" 2>/dev/null && count=$((count + 1)); done
  echo "$count"
}

# Saves the keys of the first of these ports that serves. Gives up when fewer processes run than are needed.
save_keys() {
  local needed=$1 until=$((SECONDS + timeout_seconds)) port flags
  shift
  while [ "$(running)" -ge "$needed" ] && [ $SECONDS -lt $until ]; do
    for port in "$@"; do
      curl --silent --output /dev/null --max-time 0.5 "http://127.0.0.1:$port/version" || continue
      # A database from before authentication was enabled knows no login.
      for flags in "" ${login:+"--user=$login"}; do
        flags="--endpoints=http://127.0.0.1:$port --command-timeout=2s $flags"
        # shellcheck disable=SC2086 # The flags are separate words.
        "$binaries/etcdctl" $flags alarm disarm >/dev/null 2>&1
        # shellcheck disable=SC2086
        if "$here/read-keys.sh" "$binaries" $flags >"$work/reading" 2>/dev/null; then
          mv "$work/reading" "$work/$way.keys"
          [ "$(wc -l <"$work/$way.keys")" -lt "$all_keys" ] || exit 0
          return
        fi
      done
    done
    sleep 0.2
  done
}

start_what_is_sound() {
  local member ports=()
  way=start
  for member in "${members[@]}"; do
    select_member "$member"
    # Without a log, etcd would found a new cluster.
    compgen -G "$data/member/wal/*.wal" >/dev/null || continue
    copy_member
    start_member
    ports+=("$port")
  done
  save_keys $((${#members[@]} / 2 + 1)) "${ports[@]}"
  stop_all
}

force_new_cluster() {
  way=force-$name
  compgen -G "$data/member/wal/*.wal" >/dev/null || return 0
  copy_member
  start_member --force-new-cluster
  save_keys 1 "$port"
  stop_all
}

restore_database() {
  local tool=$binaries/etcdutl
  way=restore-$name
  [ -x "$tool" ] || tool=$binaries/etcdctl
  [ -s "$data/member/snap/db" ] || return 0
  if timeout 60 "$tool" snapshot restore "$data/member/snap/db" --skip-hash-check --data-dir "$work/data/$name" \
    --name "$name" --initial-cluster "$name=$peer" --initial-advertise-peer-urls "$peer" >"$work/$way.log" 2>&1; then
    start_member
    save_keys 1 "$port"
  fi
  stop_all
}

mkdir -p "$work"
start_what_is_sound
for attempt in force_new_cluster restore_database; do
  for member in "${members[@]}"; do
    select_member "$member"
    "$attempt"
  done
done
