#!/bin/sh
# Copies a member's database into the new directory STEM-NAME-PID, where PID is that of quorate's shell. A guard removes
# it when the shell ends, so a killed quorate leaves nothing. What a power loss has left is removed first.
#
# Arguments: DATABASE STEM NAME VERSION ARCH PROGRAMS
#   DATABASE  the member's file, which is only read
#   PROGRAMS  paths at which etcd may be, one on each line
# Output: the path of the directory. Nothing when there is no such etcd, or when the database has changed meanwhile
# Exit codes: 0 in all three cases; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib.sh
. ../scripts/lib/print-bytes.sh

database=$1
stem=$2
directory=$stem-$3-$$

remove_abandoned() {
  for abandoned in "./${stem##*/}"-*; do
    owner_pid=${abandoned##*-}
    case $owner_pid in
      "" | *[!0-9]*) continue ;;
    esac
    [ -d "/proc/$owner_pid" ] || rm -rf -- "$abandoned"
  done
}

guard() {
  trap '' HUP
  while [ -d "/proc/$$" ] && [ -d new ]; do sleep 1; done
  # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
  if read -r etcd_pid <etcd.pid && [ "/proc/$etcd_pid/cwd" -ef . ]; then kill -KILL "$etcd_pid" || :; fi
  rm -rf -- ./*
  cd -P .. && rmdir -- "./${directory##*/}"
}

# Every transaction changes one of the two meta pages, which have at most 64 kB each.
print_meta_digest() {
  print_bytes "${database##*/}" 0 131072 | sha256sum
}

open_etcd "$4" "$5" "$6" || exit 0
enter_parent "$stem"
remove_abandoned
create_and_enter_own_folder "$directory"
mkdir -p new/member/snap new/member/wal
# It takes no lock of the session with it.
(guard) </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- &
exec 9<.

# The guard removes the rest.
trap 'rm -rf -- /proc/self/fd/9/new' EXIT
enter_parent "$database"
before=$(print_meta_digest)
print_bytes "${database##*/}" 0 "$(stat -c %s -- "./${database##*/}")" >/proc/self/fd/9/new/member/snap/db
[ "$(print_meta_digest)" = "$before" ] || exit 0
trap - EXIT

# The copy has to reach the disk before it is used, and does so meanwhile.
cd -P /proc/self/fd/9
sync -- new/member/snap/db </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- &
printf '%s\n' "$directory"
