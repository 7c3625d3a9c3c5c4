#!/bin/sh
# Releases the cluster's lock (see lock.sh) if this shell holds it. Does nothing when the folder no longer exists.
#
# Arguments: STATE
# Output: none
# Exit codes: 0 this shell does not hold the lock any more;
#   84 untrusted link; 85 no permission; otherwise that of what failed

. ./lib/enter-folder.sh
. ./lib/lock-holder.sh

state=$1

is_lock_held "$state/lock" || exit 0
[ "$holder_pid" = "$$" ] || exit 0
enter_folder "$state/lock"
released=$(mktemp "./.quorate-$$-XXXXXXXXXX") || fail_in_folder "$PWD"
echo free >"$released"
mv -fT -- "$released" "./$lock_number"
