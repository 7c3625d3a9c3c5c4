#!/bin/sh
# Removes files of one folder, and the folder if it is empty then.
#
# Arguments: FOLDER NAME...
# Output: none
# Exit codes: 0 the files are gone; otherwise that of what failed

. ./lib/enter-if-present.sh

folder=$1
shift

enter_if_present "$folder"
rm -f "$@" || exit
rmdir "$folder" 2>/dev/null || true
