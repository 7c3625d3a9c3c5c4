#!/bin/sh
# Points a symbolic link at a target, atomically.
#
# Arguments: PATH TARGET
# Output: none
# Exit codes: 0 it is in place; 82 PATH is a folder; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/private-folder.sh

path=$1
target=$2

enter_private_folder_beside "$path"
ln -s -- "$target" new
publish new "$path"
