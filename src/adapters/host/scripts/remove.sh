#!/bin/sh
# Removes a file or a folder tree. A mount point stays as an empty folder. Other file systems below it are not entered.
#
# Arguments: PATH KIND PROTECTED_FOLDERS
#   KIND               "data", "empty" or "other". Where a link leads to data, the linked folder is emptied and the
#                      link stays. Earlier data that was moved aside inside it, as `member.aside-…`, stays too.
#                      With "empty", only an empty folder is removed
#   PROTECTED_FOLDERS  folders that are not emptied through a link, separated by spaces
# Output: none
# Exit codes: 0 it is gone or empty; 84 untrusted link; 85 no permission; otherwise that of what failed

. ./lib/enter-folder.sh
. ./lib/attributes.sh

path=$1
kind=$2
protected_folders=$3

folder=${path%/*}
entry=./${path##*/}

is_empty_folder() {
  [ -d "$entry" ] && [ ! -L "$entry" ] && content=$(ls -A -- "$entry") && [ -z "$content" ]
}

# A bind mount from the same disk is not detected. For data, it is enough that the folder is empty.
may_stay() {
  [ "$kind" = data ] || [ "$(stat -c %d -- "$entry")" != "$(stat -c %d .)" ]
}

# demand_one_device FOLDER
# The `rm` of uutils accepts --one-file-system and ignores it, so it would empty a disk that is mounted below FOLDER.
demand_one_device() {
  [ "$(find "$1" -xdev -type d -exec stat -c %d -- {} + 2>/dev/null | sort -u | wc -l)" -le 1 ] ||
    fail "$path has a directory on a different device"
}

# remove_tree PATH
remove_tree() {
  [ ! -d "$1" ] || demand_one_device "$1"
  if rm -f --one-file-system 2>/dev/null; then rm -rf --one-file-system -- "$1"; else rm -rf -- "$1"; fi
}

# The `find` of BusyBox may lack -delete.
remove_data_here() {
  if find . -maxdepth 0 -name none -delete 2>/dev/null; then
    find . -xdev -mindepth 1 ! -path './member.aside-*' -delete
  else
    demand_one_device .
    find . -mindepth 1 -maxdepth 1 ! -name 'member.aside-*' -exec rm -rf -- {} +
  fi
  reset_emptied_folder .
}

has_earlier_data() {
  for earlier in "$entry"/member.aside-*; do
    if [ -d "$earlier" ]; then return 0; fi
  done
  return 1
}

# The owner of the parent folder may have replaced the entry with a link since it was checked.
enter_entry() {
  expected_folder=${PWD%/}/${path##*/}
  cd -P -- "$entry" || exit
  [ "$PWD" = "$expected_folder" ] || fail_untrusted_link "$path"
}

[ -d "${folder:-/}" ] || exit 0
enter_parent "$path"

if [ "$kind" = empty ]; then
  if is_empty_folder; then rmdir -- "$entry" || exit; fi
  exit 0
fi

if [ "$kind" = data ]; then
  linked_folder=$(print_linked_folder "$path" "$protected_folders") || :
  if [ -n "$linked_folder" ]; then
    set -e
    enter_folder "$linked_folder"
    remove_data_here
    exit 0
  fi
  if [ ! -L "$entry" ] && has_earlier_data; then
    set -e
    enter_entry
    remove_data_here
    exit 0
  fi
fi

complaint=$(remove_tree "$entry" 2>&1) && exit 0
if is_empty_folder && may_stay; then
  set -e
  enter_entry
  reset_emptied_folder .
  exit 0
fi
fail "$complaint"
