#!/bin/sh
# Searches files of a member's data for bytes, so that they need not be fetched to learn that they have none.
#
# Arguments: FOLDER PATTERNS FILE...
#   PATTERNS  extended regular expressions, one on each line. A dot matches every byte but zero
#   FILE      a name in FOLDER
# Output: "none" when no file has a match; no word when one has, or when that cannot be told
# Exit codes: 0 in all three cases; 84 untrusted link; 85 no permission

set -eu
. ./lib/enter-folder.sh

folder=$1
patterns=$2
shift 2

enter_folder "$folder"
for file in "$@"; do
  { [ -f "$file" ] && [ ! -L "$file" ]; } || exit 0
done
# With -z, a zero byte ends a line, and the byte 10 is one like any other. Not every grep has that, or reads all bytes.
printf '\000a\377\nb\000' | grep -azqE 'a..b' 2>/dev/null || exit 0

# grep skips through a file only while it has a single pattern, so there is one for each, and they run side by side.
printf '%s\n' "$patterns" | {
  pids=
  while IFS= read -r pattern; do
    grep -azqE -e "$pattern" -- "$@" </dev/null 2>/dev/null &
    pids="$pids $!"
  done
  verdict=none
  for pid in $pids; do
    status=0
    wait "$pid" || status=$?
    [ "$status" = 1 ] || verdict=
  done
  echo "$verdict"
}
