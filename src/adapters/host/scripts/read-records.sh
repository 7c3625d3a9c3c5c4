#!/bin/sh
# Prints several small files. Changes nothing.
#
# Arguments: MOST_BYTES PATH...
# Output: one line for each: "-" when it does not exist, "!" when it cannot be read or is too large, and otherwise "+"
#   and its content in base64
# Exit codes: 0

set -u
. ./lib/enter-folder.sh

most_bytes=$1
shift

for path; do
  if [ ! -e "$path" ]; then
    echo -
  elif content=$(
    exec 2>/dev/null
    follow_to_file "$path"
    [ -f "$entered_file" ] && [ "$(wc -c <"$entered_file")" -le "$most_bytes" ] && base64 <"$entered_file"
  ); then
    printf '+%s' "$content" | tr -d '\n'
    echo
  else
    echo !
  fi
done
