#!/bin/sh
# Prints a part of a file in a member's data.
#
# Arguments: PATH OFFSET LENGTH
# Output: LENGTH bytes, or those up to the end of the file
# Exit codes: 0 success; 84 untrusted link; 85 no permission; otherwise that of what failed

. ./lib/enter-folder.sh
. ./lib/print-bytes.sh

path=$1
offset=$2
length=$3

enter_parent "$path"
print_bytes "${path##*/}" "$offset" "$length"
