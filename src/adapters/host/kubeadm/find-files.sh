#!/bin/sh
# Lists the regular files at or below a path, through links. Changes nothing.
#
# Arguments: PATH MOST_FILES
# Output: "MODE SIZE PATH" for each file, ended by NUL
# Exit codes: 0 also when the path does not exist; 1 not root

set -eu
. ./lib.sh

demand_root
[ -e "$1" ] || exit 0
# shellcheck disable=SC2016 # the inner shell expands these
describe='for file; do printf "%s %s\000" "$(stat -L -c "%a %s" -- "$file")" "$file"; done'
# NUL and newline change places for `head`, which has no -z everywhere.
find -L "$1" -type f -exec sh -c "$describe" sh {} + | tr '\n\000' '\000\n' | head -n "$2" | tr '\n\000' '\000\n'
