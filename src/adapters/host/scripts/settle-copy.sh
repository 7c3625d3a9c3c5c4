#!/bin/sh
# Puts the files that stage-copy.sh has copied in their place, or removes them. Both can be repeated.
#
# Arguments: TARGET publish|discard
# Output: none
# Exit codes: 0 success; 1 TARGET has no files to publish; 84 untrusted link; 85 no permission; otherwise that of what
#   failed

set -eu
. ./lib/enter-folder.sh
. ./lib/attributes.sh
. ./lib/data-entries.sh

target=$1
outcome=$2

if [ "$outcome" = discard ]; then
  [ -d "$target" ] || exit 0
  enter_folder "$target"
  rm -rf -- ./.quorate
  # The directories that the copy has made would count as somebody's files. rmdir leaves those that hold anything.
  cd -P ..
  rmdir -- "./${target##*/}" 2>/dev/null || exit 0
  [ "${PWD##*/}" = member ] || exit 0
  cd -P ..
  rmdir ./member 2>/dev/null || :
  exit 0
fi

missing="the copy of the data is not in $target; is its disk mounted?"
[ -d "$target" ] || fail "$missing"
enter_folder "$target"
exec 9<.
if [ -d ./.quorate ]; then
  create_and_enter_own_folder "$target/.quorate"
  move_data_entries_to /proc/self/fd/9/
  cd -P /proc/self/fd/9
  rmdir ./.quorate
fi
has_data_entries || fail "$missing"
sync -- .
restore_labels "$target"
