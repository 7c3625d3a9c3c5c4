#!/bin/sh
# Shows the addresses of this host, and those that it finds for some names. Changes nothing.
#
# Arguments: NAME...
# Output: lines "own ADDRESS" and "INDEX ADDRESS" in any order, where INDEX counts the names from 0
# Exit codes: 0

if command -v ip >/dev/null; then
  ip -o address show | sed -n 's/.* inet6* \([0-9a-f.:]*\).*/own \1/p'
else
  hostname -I 2>/dev/null | tr ' ' '\n' | sed -n 's/^./own &/p'
fi

index=0
for name; do
  timeout 5 getent ahosts -- "$name" 2>/dev/null | sed "s/ .*//; s/^/$index /" &
  index=$((index + 1))
done
wait
