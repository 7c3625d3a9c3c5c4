#!/bin/sh
# Prints a file.
#
# Arguments: PATH MOST_BYTES [FIRST_BYTES]
# Output: its content, or its first bytes; nothing when it does not exist
# Exit codes: 0 also when it does not exist; 1 it is too large;
#   84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh

path=$1
most_bytes=$2

[ -e "$path" ] || exit 0
follow_to_file "$path"
[ "$(wc -c <"$entered_file")" -le "$most_bytes" ] || fail "larger than $most_bytes bytes"
if [ $# -gt 2 ]; then head -c "$3" -- "$entered_file"; else cat -- "$entered_file"; fi
