# shellcheck shell=sh
# The start of a member, in a session of its own and without quorate's environment.

. ../../scripts/lib/fail.sh
. ./record.sh

# start_member RUN_SCRIPT STATE BECOME_MEMBER
# BECOME_MEMBER is the text of become-member.sh. Does nothing when the member runs.
start_member() {
  if member_is_running "$2"; then return 0; fi
  # shellcheck disable=SC2174 # only the last folder is to have this mode
  [ -d "$2" ] || mkdir -p -m 0700 -- "$2" || exit 1
  # The command substitution ends when the process redirects its output to the log.
  started_pid=$(setsid --fork env -i PATH=/usr/local/bin:/usr/bin:/bin sh -c "$3" sh "$1" "$2")
  [ -n "$started_pid" ] || fail "the process could not be started"
}
