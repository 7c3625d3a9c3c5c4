#!/bin/sh
# Runs a throw-away etcd on a work copy, until it has appended a record to its WAL. Afterwards the
# copy has only its database again. etcd listens at sockets in the directory, which no other user can enter.
#
# Arguments: DIRECTORY VERSION ARCH PROGRAMS RECORD OFFSET LENGTH FLAG...
#   PROGRAMS   paths at which etcd may be, one on each line
#   RECORD     an extended regular expression for its bytes in hexadecimal
#   OFFSET     where etcd continues the first segment; LENGTH bytes are searched there, and in each later one
# Output: dots while it waits. When quorate is gone, they end this script
# Exit codes: 0 the record was written; 1 etcd has exited; 83 there is no such etcd; 84 untrusted link;
#   85 no permission

set -eu
. ./lib.sh

directory=$1
arch=$3
record=$5
offset=$6
length=$7
open_etcd "$2" "$arch" "$4" || fail_missing_program "etcd $2 is gone"
shift 7

has_record() {
  skipped=$offset
  for segment in new/member/wal/*.wal; do
    if od -A n -t x1 -j "$skipped" -N "$length" -- "$segment" 2>/dev/null | tr -d ' \n' | grep -Eq -e "$record"; then
      return 0
    fi
    skipped=0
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

until has_record; do
  kill -0 "$etcd_pid" 2>/dev/null || fail "$(head -c 2000 etcd.log)"
  printf .
  sleep 0.05
done
end_etcd
trap - EXIT
find new/member -type f ! -name db -exec rm -- {} +
