#!/bin/sh
# Asks etcdutl whether a member's data has keys of the v2 API.
#
# etcdutl must not use the data of a running member: it renames snapshots that it cannot read, such as one that is being
# written, and removes leftovers of a defragmentation. So it gets a folder of links, which is all that it can change.
# etcd may purge old files while etcdutl reads them, so a failed check is run up to three times.
#
# Arguments: ETCDUTL SNAPSHOTS WAL STATE
#   SNAPSHOTS, WAL  the folders with the member's Raft snapshots and with its write-ahead log
#   STATE           quorate's folder on the host, in which the links are made
# Output: "clean", "missing" when there is no ETCDUTL, or the end of what it printed
# Exit codes: 0 in all three cases; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/private-folder.sh

etcdutl=$1
snapshots=$2
wal=$3
state=$4

# link_files INTO FILE...
link_files() {
  into=$1
  shift
  for file in "$@"; do
    [ ! -L "$file" ] || fail_untrusted_link "$file"
    [ ! -f "$file" ] || ln -s -- "$file" "$into/"
  done
}

if [ ! -x "$etcdutl" ]; then
  echo missing
  exit 0
fi
# Entering the folders checks the links on the way to them.
[ ! -d "$snapshots" ] || enter_folder "$snapshots"
[ ! -d "$wal" ] || enter_folder "$wal"
enter_private_folder_in "$state"

set +e
links=$PWD
for attempt in 1 2 3; do
  [ "$attempt" = 1 ] || sleep 1
  rm -rf -- "$links/member" || exit 1
  mkdir -p -- "$links/member/snap" "$links/member/wal" || exit 1
  link_files "$links/member/snap" "$snapshots"/*.snap
  link_files "$links/member/wal" "$wal"/*.wal
  if "$etcdutl" check v2store --data-dir "$links" >"$links/said" 2>&1; then
    echo clean
    exit 0
  fi
done
tail -c 4096 -- "$links/said"
