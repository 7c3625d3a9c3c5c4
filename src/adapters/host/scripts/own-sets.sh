#!/bin/sh
# As root, gives every set of certificates and keys in a directory to a user. The directory and its links stay root's.
#
# Arguments: DIRECTORY USER:GROUP
# Output: none
# Exit codes: 0 success; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh

enter_folder "$1"
find . -mindepth 1 -maxdepth 1 -type d -exec chown -hR -- "$2" {} +
