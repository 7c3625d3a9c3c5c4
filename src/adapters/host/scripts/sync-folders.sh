#!/bin/sh
# Writes the entries of folders to the disk. Folders that no longer exist are skipped.
#
# Arguments: FOLDER...
# Output: none
# Exit codes: that of sync

# Each round takes one argument and appends it again if the folder exists.
for folder in "$@"; do
  shift
  [ ! -d "$folder" ] || set -- "$@" "$folder"
done
[ "$#" = 0 ] || sync -- "$@"
