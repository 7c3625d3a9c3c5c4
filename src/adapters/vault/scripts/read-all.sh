#!/bin/sh
# Prints several objects.
#
# Arguments: VAULT NAME...
# Output: their contents, with nothing between them
# Exit codes: that of cd or cat

cd "$1" || exit
shift
exec cat "$@"
