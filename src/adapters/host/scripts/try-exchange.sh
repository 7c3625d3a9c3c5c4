#!/bin/sh
# Tries on scratch files what exchange-data.sh and move-aside.sh will do to a member's data, and checks that the data
# itself could be renamed. It does not touch the data, and etcd may run.
#
# Arguments: DATA SCRATCH OWNER:GROUP ENTRIES
#   SCRATCH  lies where staged data will; it is removed at the end
#   ENTRIES  as for exchange-data.sh
# Output: none
# Exit codes: 0 it would work; 82 a disk is mounted in the data; 84 untrusted link; 85 no permission; otherwise that of
#   what failed

set -eu
. ./lib/private-folder.sh
. ./lib/attributes.sh
. ./lib/data-entries.sh

data=$1
scratch=$2
ownership=$3
data_entries=$4

# A name that counts as no data, should this script be killed.
probe=member.aside-probe

clean_up() {
  if [ -d "$data/$probe" ]; then (enter_folder "$data" && rm -rf -- "./$probe"); fi
  enter_parent "$scratch"
  rm -rf -- "./${scratch##*/}"
}

# demand_movable ENTRY
demand_movable() {
  entry_path=${PWD%/}/${1#./}
  while read -r _ _ _ _ mount_point _; do
    case $mount_point/ in
      "$entry_path"/*) fail_in_the_way "a disk is mounted at $mount_point, so $entry_path cannot be moved" ;;
    esac
  done </proc/self/mountinfo
  # A folder that gets another parent is written to.
  if [ -d "$1" ] && [ ! -L "$1" ] && [ ! -w "$1" ]; then fail_in_folder "$entry_path"; fi
  if [ -k . ] && ! is_root && [ "$(stat -c %u .)" != "$user_id" ] && [ "$(stat -c %u -- "$1")" != "$user_id" ]; then
    fail "$entry_path belongs to another user, in a sticky directory" 85
  fi
}

# On a new host, the repair itself creates the folders first.
[ -d "${scratch%/*}/" ] || exit 0
# Trials come before the cluster's lock, so those of two runs take turns here. Not every file system can lock a folder.
if [ -r "${scratch%/*}/" ]; then
  exec 7<"${scratch%/*}/"
  flock 7 2>/dev/null || true
fi
clean_up
trap clean_up EXIT
create_and_enter_own_folder "$scratch"
exec 8<.
mkdir "$probe"
(
  enter_private_folder_in "$scratch"
  echo probe >file
  set_owner_and_mode "$ownership" 0600 file
  sync -- file
  mv -T -- file "../$probe/file"
)
set_owner_and_mode "$ownership" 0700 "$probe"
[ -d "$data" ] || exit 0

enter_folder "$data"
[ -w . ] || fail_in_folder "$data"
find_data_entries -print | while read -r entry; do demand_movable "$entry"; done
mv -nt . -- "/proc/self/fd/8/$probe"
sync -- . ..
mv -nt /proc/self/fd/8/ -- "./$probe"
