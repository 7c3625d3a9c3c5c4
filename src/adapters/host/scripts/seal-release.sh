#!/bin/sh
# Writes the file `manifest` in the folder of a release, with a line `SHA256 SIZE MODIFIED NAME` for each file.
#
# Arguments: FOLDER [NAME SHA256]...
#   NAME SHA256  a digest that was just verified and is not computed again
# Output: none
# Exit codes: 0 it is in place; 82 `manifest` is a folder;
#   84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/private-folder.sh
. ./lib/attributes.sh

folder=$1
shift

# find_digest [NAME SHA256]...
# Sets $digest for the file $name.
find_digest() {
  while [ "$#" -gt 0 ]; do
    if [ "$1" = "$name" ]; then
      digest=$2
      return
    fi
    shift 2
  done
  digest=$(sha256sum <"../$name")
  digest=${digest%% *}
}

enter_private_folder_in "$folder"
for file in ../*; do
  name=${file##*/}
  [ -f "$file" ] || continue
  case $name in
    manifest | *[!A-Za-z0-9._-]*) continue ;;
  esac
  find_digest "$@"
  size_and_time=$(stat -c '%s %.Y' -- "$file")
  echo "$digest $size_and_time $name"
done >new
[ -s new ] || fail "$folder holds no binaries"
set_owner_and_mode root:root 0644 new
sync -- new
publish new "$folder/manifest"
restore_labels "$folder"
