#!/bin/sh
# Takes the cluster's lock on this host. A shell that already holds it keeps it.
#
# The lock is the files STATE/lock/N, of which the highest N counts. A shell takes the lock when it creates N+1 with
# link(2), which succeeds for exactly one of several shells. Lower files are removed only by the shell that created a
# higher one. A late shell may reuse a removed number, but then it sees the higher file and withdraws, so two shells
# never both believe that they hold the lock. A file's first line names the holder's shell (process ID, start time,
# boot ID); when that process ends, the lock is free. To release it, the holder writes "free" there.
#
# Arguments: STATE CANDIDATE STEAL_UNLESS
#   STATE         quorate's folder on the host
#   CANDIDATE     who asks for the lock, as one line of JSON
#   STEAL_UNLESS  empty to respect a holder. Otherwise the holder's whole session is killed first, so that it can change
#                 nothing more, unless its JSON contains this text
# Output: the line "ours", or the line "held" and the holder as JSON
# Exit codes: 0 in both cases; 84 untrusted link; 85 no permission; 1 other failure

set -u
. ./lib/enter-folder.sh
. ./lib/leftovers.sh
. ./lib/lock-holder.sh

state=$1
candidate=$2
steal_unless=$3

# kill_session SESSION
# Sends SIGKILL to every process of the session until none is left. Each connection has its own session.
kill_session() {
  [ "$1" != "$own_session" ] || fail "the holder of the lock runs in the same session as this command"
  rounds_left=20
  while [ "$rounds_left" -gt 0 ]; do
    found_process=
    for process in /proc/[0-9]*; do
      read_process "${process#/proc/}"
      if [ "$process_session" = "$1" ] && [ "$process_state" != Z ]; then
        kill -KILL "${process#/proc/}" 2>/dev/null
        found_process=yes
      fi
    done
    [ -n "$found_process" ] || return 0
    sleep 0.1
    rounds_left=$((rounds_left - 1))
  done
  fail "processes of the lock holder survive SIGKILL"
}

# claim_number NUMBER
# Succeeds when this shell has created the file NUMBER and there is no higher one.
claim_number() {
  ln -- "$own_file" "./$1" 2>/dev/null || return 1
  for other_file in ./[0-9]*; do
    if ! [ "${other_file##*/}" -le "$1" ]; then
      rm -f -- "./$1"
      return 1
    fi
  done
  for other_file in ./[0-9]*; do
    [ "${other_file##*/}" -ge "$1" ] || rm -f -- "$other_file"
  done
  return 0
}

# Writes the file that becomes the lock. That waits until the lock is known to be free, so that a host which cannot be
# written still names its holder.
write_own_file() {
  own_file=$(mktemp "./.quorate-$$-XXXXXXXXXX") || fail_in_folder "$PWD"
  trap 'rm -f -- "$own_file"' EXIT
  # When the disk is full, cat reports that; the shell's own printf may only report "I/O error".
  printf '%s %s %s\n%s\n' "$$" "$own_start" "$boot_id" "$candidate" | cat >"$own_file" || exit 1
  chmod 0644 "$own_file"
}

own_file=
create_and_enter_folder "$state/lock"
remove_leftovers

read_process "$$"
own_start=$process_start
own_session=$process_session
[ -n "$own_start" ] || fail "/proc/$$/stat cannot be read"
read -r boot_id </proc/sys/kernel/random/boot_id

for attempt in 1 2 3 4 5 6 7 8; do
  if is_lock_held .; then
    if [ "$holder_pid" = "$$" ]; then
      echo ours
      exit 0
    fi
    if [ -z "$steal_unless" ] || grep -qF -- "$steal_unless" "./$lock_number"; then
      echo held
      print_lock_holder .
      exit 0
    fi
    kill_session "$holder_session"
  fi
  [ -n "$own_file" ] || write_own_file
  if claim_number "$((lock_number + 1))"; then
    echo ours
    exit 0
  fi
done
fail "other runs took the lock during all $attempt attempts"
