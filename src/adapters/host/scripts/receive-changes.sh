#!/bin/sh
# Makes a file in a folder of staged data from a copy of a member's own file, and the blocks in which the two differ.
#
# Arguments: STAGED FILE OWNER:GROUP SIZE SHA256 BASE BLOCK_BYTES RUN...
#   FILE  relative to STAGED; it begins with new/
#   BASE  the member's file, which is only read
#   RUN   FIRST:COUNT, the place of the next blocks of the input
# Input: the blocks
# Output: "made" when FILE is on the disk. Otherwise nothing is left of it, as when BASE has changed meanwhile.
# Exit codes: 0 in both cases; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh
. ./lib/print-bytes.sh

staged=$1
file=$2
ownership=$3
size=$4
sha256=$5
base=$6
block_bytes=$7
shift 7

create_and_enter_own_folder "$staged"
umask 077
mkdir -p -- "${file%/*}"
cat >changed-blocks

# The digest decides, so a failure of dd only makes the caller send the whole file.
(
  enter_parent "$base"
  print_bytes "${base##*/}" 0 "$size" || :
) >"$file"
used=0
for run in "$@"; do
  dd if=changed-blocks of="$file" bs="$block_bytes" skip="$used" seek="${run%:*}" count="${run#*:}" conv=notrunc \
    2>/dev/null || break
  used=$((used + ${run#*:}))
done
rm changed-blocks
if [ "$(sha256sum <"$file")" != "$sha256  -" ]; then
  rm -- "$file"
  exit 0
fi
if is_root; then chown -R -- "$ownership" new; fi
find . -exec sync -- .. {} +
echo made
