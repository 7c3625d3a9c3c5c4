#!/bin/sh
# Tells who else is in a helper container, and whose the member's data is.
#
# Arguments: DATA
# Output: "shared" if another run has a shell here; as root, "owner UID:GID" if the data is another user's
# Exit codes: 0

. ../../scripts/lib/lock-holder.sh
. ../../scripts/lib/user.sh

data=$1

read_process 1
first_session=$process_session
read_process "$$"
own_session=$process_session

for process in /proc/[0-9]*; do
  read_process "${process#/proc/}"
  case $process_session in
    "" | "$first_session" | "$own_session") ;;
    *) [ "$process_state" = Z ] || echo shared ;;
  esac
done

is_root || exit 0
for path in "$data/member/snap/db" "$data"; do
  [ -e "$path" ] || continue
  owner=$(stat -L -c %u:%g -- "$path")
  [ "${owner%:*}" = 0 ] || echo "owner $owner"
  break
done
