#!/bin/sh
# Lists the files in a folder.
#
# Arguments: FOLDER
# Output: a line `SIZE NAME` for each file, with the size in bytes; nothing when FOLDER does not exist
# Exit codes: 0 also when it does not exist; 84 untrusted link; 85 no permission; 1 other failure

set -eu
. ./lib/enter-folder.sh

folder=$1

[ -d "$folder" ] || exit 0
enter_folder "$folder"
for file in *; do
  # etcd may remove a file meanwhile.
  [ ! -f "$file" ] || stat -c '%s %n' -- "$file" || :
done
