# shellcheck shell=sh
# Functions that read the cluster's lock. ../lock.sh describes its files.

# read_process PID
# Sets $process_state, $process_session and $process_start from /proc/PID/stat; all are empty when it does not exist.
read_process() {
  process_line=
  { read -r process_line <"/proc/$1/stat"; } 2>/dev/null
  # The program's name comes before these fields, in parentheses, and may contain anything.
  # shellcheck disable=SC2086 # split into fields on purpose
  set -- ${process_line##*) }
  process_state=${1-}
  process_session=${4-}
  process_start=${20-}
}

# is_lock_held LOCK_FOLDER
# Sets $lock_number to the highest number, or to 0. Succeeds when the shell that this file names still runs; then
# $holder_pid and $holder_session describe it.
is_lock_held() {
  lock_number=0
  for lock_file in "$1"/*; do
    lock_file=${lock_file##*/}
    case $lock_file in
      *[!0-9]*) ;;
      *) if [ "$lock_file" -gt "$lock_number" ]; then lock_number=$lock_file; fi ;;
    esac
  done
  [ "$lock_number" != 0 ] || return 1

  holder_pid=
  holder_start=
  holder_boot_id=
  { read -r holder_pid holder_start holder_boot_id <"$1/$lock_number"; } 2>/dev/null
  case $holder_pid in
    "" | free) return 1 ;;
  esac

  read_process "$holder_pid"
  case $process_state in
    "" | Z) return 1 ;;
  esac
  # shellcheck disable=SC2034 # ../lock.sh reads it
  holder_session=$process_session
  current_boot_id=
  { read -r current_boot_id </proc/sys/kernel/random/boot_id; } 2>/dev/null
  [ "$current_boot_id" = "$holder_boot_id" ] && [ "$process_start" = "$holder_start" ]
}

# print_lock_holder LOCK_FOLDER
# Prints the JSON of the file that is_lock_held has found.
print_lock_holder() {
  tail -n +2 -- "$1/$lock_number" | head -c 8192
}
