# shellcheck shell=sh
# Functions for what belongs to a member's data in the current folder. The script sets $data_entries to the names that
# are etcd's, separated by spaces. Where that is empty, everything in the folder is.

. ./fail.sh

# find_data_entries FIND_ACTION...
find_data_entries() {
  if [ -z "${data_entries-}" ]; then
    find . -mindepth 1 -maxdepth 1 ! -name lost+found ! -name .quorate ! -name 'member.aside-*' "$@"
    return
  fi
  for data_entry in $data_entries; do
    if [ -e "./$data_entry" ] || [ -L "./$data_entry" ]; then find "./$data_entry" -maxdepth 0 "$@" || return; fi
  done
}

has_data_entries() {
  [ -n "$(find_data_entries -print)" ]
}

# move_data_entries_to FOLDER
# Never replaces anything.
move_data_entries_to() {
  find_data_entries -exec mv -nt "$1" -- {} +
}

# demand_unused DATABASE
# etcd locks its database, and that shows from other containers too. A process that was just killed gets two seconds.
demand_unused() {
  if [ ! -f "$1" ] || [ ! -r "$1" ] || ! command -v flock >/dev/null; then return 0; fi
  tries_left=10
  until flock -s -n 7 7<"$1"; do
    [ "$tries_left" -gt 0 ] || fail_in_the_way "a process has locked the database, so etcd runs on this data"
    tries_left=$((tries_left - 1))
    sleep 0.2
  done
}
