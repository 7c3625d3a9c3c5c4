#!/bin/sh
# Moves the database of a work copy into a directory of staged data. receive-file.sh, which brings the other files, sets
# its owner and syncs it.
#
# Arguments: DIRECTORY STAGED
# Output: none
# Exit codes: 0 it is there; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib.sh

directory=$1
staged=$2

enter_work_copy "$directory"
exec 9<.
create_and_enter_own_folder "$staged"
mkdir -p new/member/snap
mv -T -- /proc/self/fd/9/new/member/snap/db new/member/snap/db
