#!/bin/sh
# Removes the table of cut-peers.sh.
#
# Arguments: DATA TABLE
# Output: none
# Exit codes: 0 also when there is none; otherwise that of nft

. ./lib.sh

# A container's network ends with its process, and a machine's does not.
find_member "$1" || member_pid=1
printf 'add table inet %s\ndelete table inet %s\n' "$2" "$2" | on_machine "$member_pid" nft -f -
