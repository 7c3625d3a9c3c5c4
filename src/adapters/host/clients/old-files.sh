#!/bin/sh
# Keeps a copy of files that are about to be replaced, or puts these copies back. Each keeps its owner, mode and time.
#
# Arguments: DIRECTION COPIES PATH...
#   DIRECTION  "keep" or "return". A file that did not exist is removed on return.
#   COPIES     the directory of the copies. It is created, and so is the client's directory above it.
# Output: none
# Exit codes: 0 success; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ../scripts/lib/private-folder.sh
. ../scripts/lib/attributes.sh

direction=$1
copies=$2
shift 2

# mirror FROM TO
mirror() (
  enter_private_folder_beside "$2"
  if [ -f "$1" ]; then
    cp -pP -- "$1" ./copy
    sync -- .
    publish copy "$2"
    restore_labels "$2"
  else
    rm -f -- "../${2##*/}"
  fi
)

# A client that does not run as root must be able to enter its directory.
(umask 022 && mkdir -p -- "${copies%/*}")
[ -d "$copies" ] || mkdir -m 700 -- "$copies"

for file; do
  if [ "$direction" = keep ]; then mirror "$file" "$copies/${file##*/}"; else mirror "$copies/${file##*/}" "$file"; fi
done
