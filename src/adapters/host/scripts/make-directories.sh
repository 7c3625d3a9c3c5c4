#!/bin/sh
# Creates folders in order, and then sets their owners and modes: until then, only their creator can enter them.
#
# Arguments: PATH OWNER:GROUP MODE, once for each folder
# Output: none
# Exit codes: 0 all exist; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh
. ./lib/attributes.sh

create_folders() {
  while [ "$#" -gt 0 ]; do
    create_and_enter_folder "$1"
    shift 3
  done
}

create_folders "$@"
# Each round takes three arguments and appends the path, so that only the paths are left.
folders_left=$(($# / 3))
while [ "$folders_left" -gt 0 ]; do
  path=$1
  enter_folder "$path"
  set_owner_and_mode "$2" "$3" .
  shift 3
  set -- "$@" "$path"
  folders_left=$((folders_left - 1))
done
restore_labels "$@"
