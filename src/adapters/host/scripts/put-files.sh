#!/bin/sh
# Writes files of one folder and one owner, in order, each by its own rename. Starting the same few programs for each
# file would take longer than everything else. In the private folder, the files are named 1, 2 and so on.
#
# Arguments: OWNER:GROUP MODES CHECKSUMS PATH...
#   MODES      the octal mode of each file, separated by spaces
#   CHECKSUMS  what `sha256sum 1 2 ...` must print
# Input: the content of one file; for several, a line with all sizes in bytes and then the contents
# Output: none
# Exit codes: 0 all are in place; 81 wrong content; 82 a PATH is a folder;
#   84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/private-folder.sh
. ./lib/attributes.sh
. ./lib/read-bytes.sh

ownership=$1
modes=$2
checksums=$3
shift 3

# receive_files COUNT
receive_files() {
  if [ "$1" = 1 ]; then
    cat >./1
    return
  fi
  read -r sizes
  number=0
  for size in $sizes; do
    number=$((number + 1))
    read_bytes "$size" >"$number"
  done
}

# verify_files NUMBER...
verify_files() {
  received=$(sha256sum "$@")
  [ "$received" = "$checksums" ] || fail_digest_mismatch "$received"
}

# set_mode MODE
# Sets the mode of all files that must have it.
set_mode() {
  wanted_mode=$1
  set --
  number=0
  for mode_of_file in $modes; do
    number=$((number + 1))
    [ "$mode_of_file" != "$wanted_mode" ] || set -- "$@" "$number"
  done
  chmod -- "$wanted_mode" "$@"
}

# complete_files COUNT
complete_files() {
  count=$1
  set --
  while [ "$#" -lt "$count" ]; do
    set -- "$@" "$(($# + 1))"
  done
  verify_files "$@"
  set_owner "$ownership" "$@"
  modes_done=
  for mode in $modes; do
    case "$modes_done " in
      *" $mode "*) continue ;;
    esac
    set_mode "$mode"
    modes_done="$modes_done $mode"
  done
  sync -- "$@"
}

enter_private_folder_beside "$1"
receive_files "$#"
complete_files "$#"
number=0
for path in "$@"; do
  number=$((number + 1))
  publish "$number" "$path"
done
restore_labels "$@"
