#!/bin/sh
# Gives a file or folder a new name. Does nothing when the old name no longer exists. Never replaces anything.
#
# Where a link leads to the data, the content of the linked folder moves to a new folder beside it, and the new name
# becomes a link too. The linked folder itself stays, so the old link always works: an interrupted move can be repeated,
# even with another new name. Where the new name lies inside the old, as in a mount point, only the content moves.
#
# Arguments: OLD_PATH NEW_PATH ENDING PROTECTED_FOLDERS
#   ENDING             what the new name adds to the old one
#   PROTECTED_FOLDERS  folders that are not emptied through a link, separated by spaces
# Output: none
# Exit codes: 0 it is moved; 82 the new name is in use, or etcd runs;
#   84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh
. ./lib/attributes.sh
. ./lib/data-entries.sh

old_path=$1
new_path=$2
ending=$3
protected_folders=$4

# File descriptor 9 will hold the folder of the new name.
new_entry=/proc/self/fd/9/${new_path##*/}

# is_mount_point FOLDER
is_mount_point() {
  [ "$(stat -c %d -- "$1")" != "$(stat -c %d -- "$1/..")" ] || cut -d ' ' -f 5 /proc/self/mountinfo | grep -qxF -- "$1"
}

# File descriptor 8 holds the folder that takes the content.
move_linked_content() {
  if is_mount_point "$linked_folder"; then fail "$linked_folder is a mount point"; fi
  create_and_enter_folder "$new_linked_folder"
  exec 8<.
  [ -L "$new_entry" ] || ln -s -- "$new_linked_folder" "$new_entry"
  enter_folder "$linked_folder"
  if [ -n "$(ls -A)" ]; then
    if is_root; then chown -- "$(stat -c %u:%g .)" /proc/self/fd/8/.; fi
    chmod -- "$(stat -c %a .)" /proc/self/fd/8/.
    find . -mindepth 1 -maxdepth 1 -exec mv -nt /proc/self/fd/8/ -- {} +
    [ -z "$(ls -A)" ] || fail_in_the_way "$new_linked_folder exists already"
  fi
  reset_emptied_folder .
}

if [ ! -e "$old_path" ] && [ ! -L "$old_path" ]; then exit 0; fi
demand_unused "$old_path/member/snap/db"
demand_unused "$old_path/snap/db"

if [ "${new_path%/*}" = "$old_path" ]; then
  enter_folder "$old_path"
  has_data_entries || exit 0
  create_and_enter_own_folder "$new_path"
  exec 8<.
  enter_folder "$old_path"
  move_data_entries_to /proc/self/fd/8/
  if has_data_entries; then fail_in_the_way "$new_path holds data already"; fi
  exit 0
fi

linked_folder=$(print_linked_folder "$old_path" "$protected_folders") || :
new_linked_folder=$linked_folder$ending

if [ -n "$linked_folder" ] && [ "$(readlink -- "$new_path")" = "$new_linked_folder" ]; then
  # An interrupted move has made this link.
  :
elif [ -e "$new_path" ] || [ -L "$new_path" ]; then
  fail_in_the_way "$new_path exists already"
elif [ -n "$linked_folder" ] && [ -e "$new_linked_folder" ] && [ -n "$(ls -A -- "$new_linked_folder")" ]; then
  fail_in_the_way "$new_linked_folder exists already"
fi

new_parent=${new_path%/*}
create_and_enter_folder "${new_parent:-/}"
exec 9<.
if [ -n "$linked_folder" ]; then
  move_linked_content
  exit 0
fi

enter_parent "$old_path"
old_entry=./${old_path##*/}
mv -nT -- "$old_entry" "$new_entry"
# Some versions of `mv -n` succeed when they move nothing.
[ ! -e "$old_entry" ] || exit 1
restore_labels "$new_path"
