#!/bin/sh
# Moves a member's data aside, and restored data into its place.
#
# It moves entries and not the folder, which may be a link or a mount point. STAGED/new is renamed to STAGED/moving when
# the old entries have left, so a repeated script never takes new ones for old.
#
# Arguments: DATA STAGED ASIDE OWNER:GROUP ENTRIES OWNERS
#   ENTRIES  the names in DATA that are etcd's, separated by spaces; empty for all
#   OWNERS   not empty if DATA is the owner's directory, as it always is with ENTRIES
# Output: none
# Exit codes: 0 the restored data is in place; 82 it is gone, other data is in the way, or etcd runs;
#   84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh
. ./lib/attributes.sh
. ./lib/data-entries.sh

data=$1
staged=$2
aside=$3
ownership=$4
data_entries=$5
is_owners=${6:-$data_entries}

held_staged=/proc/self/fd/8
held_aside=/proc/self/fd/9

# Whether etcd's user can write to the current directory, by its owner, group and mode.
is_writable_for_etcd() {
  etcd_user=${ownership%:*}
  case $etcd_user in
    root | 0 | "$(stat -c %U .)" | "$(stat -c %u .)") return 0 ;;
  esac
  case " ${ownership#*:} $(id -G -- "$etcd_user" 2>/dev/null) " in
    *" $(stat -c %G .) "* | *" $(stat -c %g .) "*) stat -c %a . | grep -q '7.$' ;;
    *) stat -c %a . | grep -q '7$' ;;
  esac
}

create_and_enter_own_folder "$staged"
exec 8<.
# return-data.sh was cut short while it staged the new data again.
if [ -d new.part ]; then mv -T -- new.part moving; fi
[ -d new ] || [ -d moving ] || fail_in_the_way "the restored data in $staged is gone"
create_and_enter_folder "$data"
if [ -z "$is_owners" ] || ! is_writable_for_etcd; then set_owner "$ownership" .; fi

if [ -d "$held_staged/new" ]; then
  if has_data_entries; then
    demand_unused member/snap/db
    create_and_enter_own_folder "$aside"
    exec 9<.
    enter_folder "$data"
    move_data_entries_to "$held_aside/"
    above_aside=${aside%/*}
    sync -- . "$held_aside/." "${above_aside:-/}"
  fi
  if has_data_entries; then fail_in_the_way "$aside holds data already"; fi
  mv -T -- "$held_staged/new" "$held_staged/moving"
  sync -- "$held_staged/."
fi

pass_on_label "$held_staged/moving"
find "$held_staged/moving" -mindepth 1 -maxdepth 1 -exec mv -nt . -- {} +
[ -z "$(ls -A "$held_staged/moving")" ] || fail_in_the_way "$data is not empty"
sync -- . ..
restore_labels "$data"
