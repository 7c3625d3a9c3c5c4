#!/bin/sh
# Runs the undo of a fault when its time is over, unless it was done, cancelled or scheduled again meanwhile.
#
# Arguments: DIRECTORY TOKEN SECONDS
# Output: that of the undo
# Exit codes: 0 success; otherwise that of the undo, which then stays for the next drill

directory=$1
token=$2
checks_left=$(($3 * 4))

is_pending() {
  { read -r current_token <"$directory/token"; } 2>/dev/null && [ "$current_token" = "$token" ]
}

cd / || exit
mv -f -- "$directory/next" "$directory/token" || exit
while [ "$checks_left" -gt 0 ]; do
  sleep 0.25
  is_pending || exit 0
  checks_left=$((checks_left - 1))
done
sh "$directory/undo" || exit
if is_pending; then rm -rf -- "$directory"; fi
