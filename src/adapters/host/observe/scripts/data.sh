#!/bin/sh
# A part of the observation: what is in a member's data folder. Of the data, only the first 512 bytes of the newest file
# of the write-ahead log leave the host; they have the IDs of cluster and member.
#
# Arguments: DATA WAL HAS_OWN_WAL_FOLDER
#   HAS_OWN_WAL_FOLDER  1 when the cluster file names a folder for the write-ahead log
# Output: the sections owners, born, wal, denied, data and waldir, where they apply
# Exit codes: none; the next part follows

data=$1
wal=$2
has_own_wal_folder=$3

# print_names FOLDER
# Prints `member`, its copies, and 20 other names. It needs only ls: a missing filter would make the folder look empty.
print_names() {
  names_left=20
  # shellcheck disable=SC2012 # the names are only shown and compared
  ls -A -- "$1" 2>&1 | while IFS= read -r listed_name; do
    case $listed_name in
      member | member.aside-*) ;;
      *)
        [ "$names_left" -gt 0 ] || continue
        names_left=$((names_left - 1))
        ;;
    esac
    printf '%s\n' "$listed_name"
  done
}

# list_folder SECTION PATH
list_folder() {
  if [ -d "$2" ]; then
    section "$1" folder
    print_names "$2"
  elif [ -e "$2" ] || [ -L "$2" ]; then
    section "$1" other
  fi
}

newest_log=
for path in "$wal"/*.wal; do
  if [ -f "$path" ]; then newest_log=$path; fi
done
if [ -n "$newest_log" ]; then
  section owners
  stat -L -c %U -- "$data/member" "$newest_log" 2>/dev/null
  section born
  stat -L -c %W -- "$data/member" 2>/dev/null
  section wal
  head -c 512 -- "$newest_log"
fi

for path in "$data" "$data/member" "$wal" "$newest_log" "$data/member/snap" "$data/member/snap/db"; do
  if [ -e "$path" ] && [ ! -r "$path" ]; then
    section denied
    echo "$path"
    break
  fi
done

list_folder data "$data"
if [ "$has_own_wal_folder" = 1 ]; then list_folder waldir "$wal"; fi
