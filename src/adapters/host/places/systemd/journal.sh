# shellcheck shell=sh
# Functions that read a member's log. Only the last start counts: earlier output does not describe it.

# print_log UNIT INVOCATION LINES
print_log() {
  section log
  if [ -n "$2" ]; then
    journalctl --quiet --no-pager -o cat -n "$3" "_SYSTEMD_INVOCATION_ID=$2" + "INVOCATION_ID=$2" 2>&1
  else
    journalctl --quiet --no-pager -o cat -n "$3" -u "$1" 2>&1
  fi
}

# print_stream_log INVOCATION
# Prints the newest lines in which the member has logged the Raft streams with its peers.
print_stream_log() {
  section streams
  journalctl --quiet --no-pager -o cat -n 5000 "_SYSTEMD_INVOCATION_ID=$1" 2>/dev/null |
    grep -F 'TCP streaming connection' | tail -n 200
}
