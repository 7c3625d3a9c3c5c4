#!/bin/sh
# Replaces a file in a member's data, atomically, by its first bytes followed by the input. The new file belongs to the
# owner of its folder.
#
# Arguments: PATH KEPT_BYTES NEW_SIZE
# Input: the new end
# Output: none
# Exit codes: 0 it is in place; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/private-folder.sh
. ./lib/attributes.sh
. ./lib/print-bytes.sh

path=$1
kept_bytes=$2
new_size=$3

file=../${path##*/}

enter_private_folder_beside "$path"
{
  print_bytes "$file" 0 "$kept_bytes"
  cat
} >new
[ "$(stat -c %s new)" = "$new_size" ] || fail "the new file is incomplete"
if is_root; then chown -- "$(stat -c %u:%g ..)" new; fi
sync -- new
mv -fT -- new "$file"
sync -- ..
restore_labels "$path"
