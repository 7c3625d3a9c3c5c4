# shellcheck shell=sh
# A part of shell-loop.sh. A program that waits for a disk which hangs ends at no signal, and a script may have hours.

. ./blocked-threads.sh

# watch_disks NONCE
# Prints its own PID. Once a program of this shell has waited for 30 s, it prints `NONCE hangs` on standard error.
watch_disks() {
  read -r own_pid _ _ _ own_group _ </proc/self/stat || return
  echo "$own_pid"
  exec </dev/null >/dev/null 4>&2 2>/dev/null
  waiting=
  rounds=0
  while sleep 5 4>&- && [ -d "/proc/$$" ]; do
    programs=$(grep -ls ") [A-Z] [0-9]* $own_group " /proc/[0-9]*/stat | cut -d / -f 3)
    # shellcheck disable=SC2086 # split into PIDs on purpose
    waiting=$(print_still_blocked "$waiting" $programs) && [ -n "$waiting" ] || rounds=0
    # shellcheck disable=SC2086 # as above
    [ "$rounds" -gt 0 ] || waiting=$(print_blocked_threads $programs)
    rounds=$((rounds + 1))
    # To flush a whole file system may take minutes, during which other threads do the work.
    if grep -qs wb_wait_for_completion "${waiting%% *}/wchan"; then rounds=0; fi
    [ "$rounds" -le 6 ] || echo "$1 hangs" >&4
  done
}

end_watch() {
  # shellcheck disable=SC2046 # split into PIDs on purpose
  [ -z "$disk_watcher" ] || kill "$disk_watcher" $(cat "/proc/$disk_watcher/task/$disk_watcher/children")
}
