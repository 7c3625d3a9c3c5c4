# shellcheck shell=sh
# Finds threads that wait for a disk. shell-loop.sh includes this, so it must suit `scriptLine` in shell-script.ts.

# print_blocked_threads PID...
# Prints "DIRECTORY COUNTERS" for each thread in uninterruptible sleep. Its line stays the same until it runs again.
print_blocked_threads() {
  for blocked_pid in "$@"; do
    grep -ls "^State:.D" "/proc/$blocked_pid/task/"*/status | while read -r blocked_status; do
      echo "${blocked_status%/*}" "$(grep -s ctxt_switches "$blocked_status" | tr -cs 0-9 " ")"
    done
  done
}

# print_still_blocked LINES PID...
# Prints those of these earlier lines whose threads have not run since.
print_still_blocked() {
  earlier_lines=$1
  shift
  [ -z "$earlier_lines" ] || print_blocked_threads "$@" | grep -Fx -e "$earlier_lines"
}
