#!/bin/sh
# Undoes scripts/move-aside.sh. Does nothing where a repair has put new data in the old place.
#
# Arguments: ASIDE OLD_PATH
# Output: none
# Exit codes: 0 success; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ../scripts/lib/enter-folder.sh
. ../scripts/lib/attributes.sh
. ../scripts/lib/data-entries.sh

aside=$1
old_path=$2

[ -e "$aside" ] || exit 0

if [ ! -e "$old_path" ] && [ ! -L "$old_path" ]; then
  enter_parent "$old_path"
  exec 9<.
  enter_parent "$aside"
  mv -nT -- "./${aside##*/}" "/proc/self/fd/9/${old_path##*/}"
  restore_labels "$old_path"
  exit 0
fi

[ -d "$old_path" ] || exit 0
enter_folder "$old_path"
if has_data_entries; then exit 0; fi
exec 8<.
enter_folder "$aside"
if [ "${aside%/*}" != "$old_path" ]; then
  if is_root; then chown -- "$(stat -c %u:%g .)" /proc/self/fd/8/.; fi
  chmod -- "$(stat -c %a .)" /proc/self/fd/8/.
fi
find . -mindepth 1 -maxdepth 1 -exec mv -nt /proc/self/fd/8/ -- {} +
emptied=$(pwd -P)
cd /
rmdir -- "$emptied"
[ ! -L "$aside" ] || rm -- "$aside"
restore_labels "$old_path"
