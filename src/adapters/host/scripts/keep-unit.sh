#!/bin/sh
# Copies a unit that somebody else has written, before quorate replaces it. Replaces no earlier copy.
#
# Arguments: UNIT_PATH COPY
#   COPY  beside the unit. When it has another content, the new copy gets a number
# Output: none
# Exit codes: 0 a copy exists, or there is no such unit; 84 untrusted link; 85 no permission;
#   otherwise that of what failed

set -eu
. ./lib/private-folder.sh

unit_path=$1
wanted=$2

[ -f "$unit_path" ] || exit 0
if grep -q 'QUORATE_CONFIG=' -- "$unit_path"; then exit 0; fi

copy=$wanted
number=1
while [ -e "$copy" ]; do
  [ "$(sha256sum <"$copy")" != "$(sha256sum <"$unit_path")" ] || exit 0
  number=$((number + 1))
  copy=$wanted-$number
done

enter_private_folder_beside "$copy"
cp -p -- "$unit_path" new
sync -- new
publish new "$copy"
sync -- ..
