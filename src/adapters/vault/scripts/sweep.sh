#!/bin/sh
# Removes the temporary files of interrupted uploads in and below a folder, and the folder if it is empty then.
#
# Arguments: FOLDER MINUTES
#   MINUTES  only older files are removed; 0 removes all
# Output: none
# Exit codes: 0 they are gone; otherwise that of what failed

. ./lib/enter-if-present.sh

folder=$1
minutes=$2

# A temporary name is `.NAME.` and twelve hexadecimal digits.
four_digits="[0-9a-f][0-9a-f][0-9a-f][0-9a-f]"
set -- -type f -name ".*.$four_digits$four_digits$four_digits"
[ "$minutes" = 0 ] || set -- "$@" -mmin "+$minutes"

enter_if_present "$folder"
find . "$@" -exec rm -f {} + || exit
rmdir "$folder" 2>/dev/null || true
