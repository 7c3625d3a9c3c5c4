#!/bin/sh
# Shows how this host resolves names and an address. It changes nothing.
#
# Arguments: ADDRESS NAME...
#   ADDRESS  empty if only the names matter
# Output: "resolved", the addresses of each NAME, and the names of ADDRESS; nothing when getent is missing
# Exit codes: 0

address=$1
shift

command -v getent >/dev/null || exit 0
echo resolved
for name in "$@"; do
  getent ahosts -- "$name" | sed 's/ .*//'
done
[ -z "$address" ] || getent hosts -- "$address" | sed 's/^[^ ]*//'
