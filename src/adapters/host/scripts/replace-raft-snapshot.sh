#!/bin/sh
# Adds the keys of the v2 API to a member's restored data. The file is overwritten, so it keeps its owner. No member
# uses it yet, and a failure leaves the data unfinished.
#
# Arguments: FOLDER NAME SHA256
# Input: the new content of the file NAME in FOLDER
# Output: none
# Exit codes: 0 it is on the disk; 81 wrong content; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh

folder=$1
name=$2
sha256=$3

enter_folder "$folder"
[ -f "./$name" ] || fail "etcd's tool has not written $name"
dd if=/dev/null of=/dev/null oflag=nofollow status=none 2>/dev/null ||
  fail_missing_program "this dd cannot refuse a link; install the coreutils of GNU or uutils"
dd of="./$name" oflag=nofollow conv=nocreat,fsync bs=64K status=none
received=$(sha256sum <"./$name")
[ "$received" = "$sha256  -" ] || fail_digest_mismatch "$received"
