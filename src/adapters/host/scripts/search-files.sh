#!/bin/sh
# Searches files of a member's data for bytes, so that they need not be fetched to learn that they have none.
#
# Arguments: FOLDER PATTERNS FILE...
#   PATTERNS  extended regular expressions, one on each line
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
# Not every grep looks behind a zero byte, or takes every other byte for a character.
printf '\000a\377b\n' | grep -aqE 'a.b' 2>/dev/null || exit 0

# grep skips through a file only while it has a single pattern, so there is one for each, and they run side by side.
printf '%s\n' "$patterns" | {
  pids=
  while IFS= read -r pattern; do
    grep -aqE -e "$pattern" -- "$@" </dev/null 2>/dev/null &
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
