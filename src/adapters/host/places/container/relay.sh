#!/bin/sh
# Carries one connection on its input and output. It dials when it has read a line.
#
# Arguments: ADDRESS PORT
# Output: one line when it runs, and then what the other end sends
# Exit codes: 0 when the connection has ended; others when it could not be made

echo
read -r _ || exit 0
if command -v nc >/dev/null; then exec nc "$1" "$2"; fi

# A helper with the tools of the engine's machine may have no nc. Whichever direction ends first ends both.
# shellcheck disable=SC2016 # bash expands them
exec bash -c 'exec 3<>"/dev/tcp/$0/$1" || exit; cat <&0 >&3 & up=$!; cat <&3 & wait -n; kill "$up" "$!"' "$1" "$2"
