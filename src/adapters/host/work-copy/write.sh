#!/bin/sh
# Writes into a file of a work copy, which is created if need be.
#
# Arguments: DIRECTORY FILE OFFSET_KB SHA256 REST
#   FILE  relative to DIRECTORY
#   REST  "keep" or "cut": what becomes of the bytes behind those that are written
# Input: the bytes
# Output: none
# Exit codes: 0 they are written; 81 wrong content; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib.sh

directory=$1
file=$2
offset_kb=$3
sha256=$4
rest=$5

enter_work_copy "$directory"
cat >incoming
received=$(sha256sum <incoming)
[ "$received" = "$sha256  -" ] || fail_digest_mismatch "$received"
if [ "$rest" = keep ]; then set -- conv=notrunc; else set --; fi
dd if=incoming of="$file" bs=1024 seek="$offset_kb" status=none "$@"
rm incoming
