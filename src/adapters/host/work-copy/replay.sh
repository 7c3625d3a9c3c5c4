#!/bin/sh
# Runs a throw-away etcd on a work copy, until it has written a Raft snapshot with one of these names. Afterwards the
# copy has only its database again. etcd listens at sockets in the directory, which no other user can enter.
#
# Arguments: DIRECTORY VERSION ARCH PROGRAMS SNAPSHOTS FLAG...
#   PROGRAMS   paths at which etcd may be, one on each line
#   SNAPSHOTS  names, separated by spaces
# Output: dots while it waits. When quorate is gone, they end this script
# Exit codes: 0 the snapshot was written; 1 etcd has exited; 83 there is no such etcd; 84 untrusted link;
#   85 no permission

set -eu
. ./lib.sh

directory=$1
arch=$3
snapshots=$5
open_etcd "$2" "$arch" "$4" || fail_missing_program "etcd $2 is gone"
shift 5

has_snapshot() {
  for snapshot in $snapshots; do
    [ ! -f "new/member/snap/$snapshot" ] || return 0
  done
  return 1
}

end_etcd() {
  kill -KILL "$etcd_pid" 2>/dev/null || :
  wait "$etcd_pid" 2>/dev/null || :
  rm -f etcd.pid
}

enter_work_copy "$directory"
quota=$(($(stat -c %s new/member/snap/db) + 8589934592))
(
  # If memory runs out, the kernel is to choose this process and not the member.
  echo 1000 >/proc/self/oom_score_adj || :
  exec env -i GOGC=300 "ETCD_UNSUPPORTED_ARCH=$arch" /proc/self/fd/7 --data-dir=new "--quota-backend-bytes=$quota" \
    --listen-peer-urls=unix://peer:0 --listen-client-urls=unix://client:0 --advertise-client-urls=unix://client:0 "$@"
) </dev/null >/dev/null 2>etcd.log &
etcd_pid=$!
trap end_etcd EXIT
# dash runs no EXIT trap after a signal.
trap 'exit 1' HUP INT PIPE TERM
echo "$etcd_pid" >etcd.pid

until has_snapshot; do
  kill -0 "$etcd_pid" 2>/dev/null || fail "$(head -c 2000 etcd.log)"
  printf .
  sleep 0.05
done
end_etcd
trap - EXIT
find new/member -type f ! -name db -exec rm -- {} +
