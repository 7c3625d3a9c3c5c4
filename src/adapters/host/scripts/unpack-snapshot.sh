#!/bin/sh
# Restores a snapshot beside a member's data, for exchange-data.sh. etcd's tool checks the snapshot's SHA-256 itself.
#
# Arguments: TOOL DATA WAL OWNER:GROUP SNAPSHOT FLAG...
#   TOOL      etcdutl or etcdctl
#   DATA      the data is restored to DATA/new
#   WAL       the write-ahead log is restored to WAL/new; empty when it lies in the data
#   SNAPSHOT  a file on this machine; empty to read the input
#   FLAG      for `TOOL snapshot restore`
# Input: the snapshot, unless SNAPSHOT is given
# Output: none
# Exit codes: 0 it is on the disk; 1 the tool failed; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh

tool=$1
data=$2
wal=$3
ownership=$4
snapshot=$5
shift 5

# File descriptor 8 holds DATA, and 9 holds WAL. `${wal:+WORD}` is WORD only when there is a WAL.
if [ -n "$wal" ]; then
  create_and_enter_own_folder "$wal"
  exec 9<.
  set -- --wal-dir /proc/self/fd/9/new "$@"
fi
create_and_enter_own_folder "$data"
exec 8<.

# The old member may still run, so a failure must not leave its disk full.
trap 'rm -rf -- /proc/self/fd/8/* ${wal:+/proc/self/fd/9/*}' EXIT
[ -n "$snapshot" ] || cat >snapshot.db
printed=$(env -i ETCDCTL_API=3 "$tool" snapshot restore "${snapshot:-snapshot.db}" --data-dir new "$@" 2>&1) ||
  fail "$printed"
rm -f snapshot.db
if is_root; then chown -R -- "$ownership" /proc/self/fd/8/new ${wal:+/proc/self/fd/9/new}; fi
find /proc/self/fd/8/. ${wal:+/proc/self/fd/9/.} -exec sync -- .. {} +
trap - EXIT
