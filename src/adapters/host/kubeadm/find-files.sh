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
find -L "$1" -type f -printf '%m %s %p\0' | head -z -n "$2"
