#!/bin/sh
# Stores the undo of a fault, and starts the process that waits to run it. That process outlasts this connection.
#
# Arguments: DIRECTORY TOKEN SECONDS HAS_SYSTEMD UNDO AWAIT_UNDO
#   TOKEN       new for each call; the process of an earlier call ends when it sees another
#   UNDO        the text of a script
#   AWAIT_UNDO  the text of await-undo.sh
# Output: "pending" if an earlier undo had not run yet
# Exit codes: 0 success; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ../scripts/lib/enter-folder.sh

directory=$1
token=$2
seconds=$3
has_systemd=$4

# store NAME TEXT
store() {
  printf '%s\n' "$2" >"./$1.new"
  mv -f -- "./$1.new" "./$1"
}

umask 077
create_and_enter_own_folder "$directory"
[ ! -f token ] || echo pending
store undo "$5"
store await "$6"
# The earlier process still watches until the new one has started.
store next "$token"

set -- /bin/sh "$directory/await" "$directory" "$token" "$seconds"
if [ "$has_systemd" = 1 ] && [ -d /run/systemd/system ]; then
  systemd-run --quiet --collect --description='quorate drill' "$@"
else
  setsid "$@" </dev/null >/dev/null 2>&1 &
fi

# No fault begins before that process runs.
checks_left=200
while [ -f next ]; do
  [ "$checks_left" -gt 0 ] || fail "the process that would end the fault has not started"
  checks_left=$((checks_left - 1))
  sleep 0.05
done
