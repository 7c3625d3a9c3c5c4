#!/bin/sh
# Puts a large file of the operator's machine into a folder of staged data, for exchange-data.sh.
#
# Arguments: STAGED FILE OWNER:GROUP SIZE SHA256 SOURCE
#   FILE    relative to STAGED; it begins with new/
#   SOURCE  a file on this machine, which is copied unchecked; empty to read the input
# Input: the content, unless SOURCE is given
# Output: none
# Exit codes: 0 it is on the disk; 81 wrong content; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh

staged=$1
file=$2
ownership=$3
size=$4
sha256=$5
source=$6

create_and_enter_own_folder "$staged"
umask 077
mkdir -p -- "${file%/*}"
if [ -n "$source" ]; then
  cp --reflink=auto -- "$source" "$file"
else
  received=$(tee -- "$file" | sha256sum)
  # The pipe hides a failure of tee.
  [ "$(stat -c %s -- "$file")" = "$size" ] || exit 1
  [ "$received" = "$sha256  -" ] || fail_digest_mismatch "$received"
fi
if is_root; then chown -R -- "$ownership" new; fi
find . -exec sync -- .. {} +
