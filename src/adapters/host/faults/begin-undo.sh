#!/bin/sh
# The first lines of an undo. It runs outside of scripts/shell-loop.sh, and its scripts expect what that sets up.
#
# Arguments: none
# Output: none
# Exit codes: 1 there is no root directory

umask 077
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/run/current-system/sw/bin
cd / || exit 1
# shellcheck disable=SC2034 # scripts/lib/user.sh reads it
user_id=$(id -u)
