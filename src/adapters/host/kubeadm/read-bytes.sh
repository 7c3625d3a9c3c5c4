#!/bin/sh
# Prints a file of at most 1 MiB. Changes nothing.
#
# Arguments: PATH
# Output: "+" and its content; nothing when it does not exist
# Exit codes: 0 also when it does not exist; 1 not root, no regular file, or too large; otherwise that of what failed

set -eu
. ./lib.sh

demand_root
[ -e "$1" ] || exit 0
[ -f "$1" ] || fail "it is no regular file"
[ "$(wc -c <"$1")" -le 1048576 ] || fail "it is larger than 1 MiB"
printf +
cat -- "$1"
