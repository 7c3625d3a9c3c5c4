#!/bin/sh
# A part of the observation, after data-users.sh: whether the member's etcd waits for a disk that does not answer. Only
# then does it take time. A process that was killed meanwhile is found too, since its waiting thread stays.
#
# Arguments: none
# Output: the section hung-disk, with the kernel's function in which a thread has waited for 3 s, and its file if known
# Exit codes: none; the next part follows

. ../../scripts/lib/blocked-threads.sh

# print_hung_thread PID
print_hung_thread() {
  waiting=$(print_blocked_threads "$1")
  [ -n "$waiting" ] || return 0
  # All threads of a frozen control group sleep like that.
  grep -qs '^State:.[^D]' "/proc/$1/task/"*/status || return 0
  for pause in 0.01 0.04 0.15 0.3 0.5 1 1; do
    sleep "$pause"
    waiting=$(print_still_blocked "$waiting" "$1")
    [ -n "$waiting" ] || return 0
  done
  thread=${waiting%% *}
  [ "$1" = "${member_pid-}" ] || has_database "${thread#/proc/}" || return 0
  section hung-disk
  echo "channel $(cat "$thread/wchan")"
  # The first argument of a system call on a file is its descriptor. To read that link does not touch the file.
  read -r _ descriptor _ <"$thread/syscall" && echo "file $(readlink "$thread/fd/$((descriptor))")"
}

for etcd_pid in ${etcd_pids-}; do (print_hung_thread "$etcd_pid") 2>/dev/null; done
