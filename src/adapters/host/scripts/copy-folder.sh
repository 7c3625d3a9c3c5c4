#!/bin/sh
# Copies a folder. The copy gets its name when it is complete and synced. Does nothing when a folder has that name.
#
# Arguments: FOLDER COPY
# Output: none
# Exit codes: 0 the copy exists; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/private-folder.sh

folder=$1
copy=$2

[ ! -d "$copy" ] || exit 0
enter_private_folder_beside "$copy"
exec 9<.
(
  enter_folder "$folder"
  cp -a --reflink=auto -- . /proc/self/fd/9/new
)
find new \( -type f -o -type d \) -exec sync -- {} +
mv -T -- new "../${copy##*/}"
sync -- ..
