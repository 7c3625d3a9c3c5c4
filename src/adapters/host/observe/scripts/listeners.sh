#!/bin/sh
# A part of the observation: the sockets that listen on ports, and their processes.
#
# Arguments: PORT...
#   PORT  four hexadecimal digits in upper case
# Output: the section listeners with lines of /proc/net/tcp, and a section "owner INODE PID NAME" for each owner
# Exit codes: none; the next part follows

# note_socket LINE
# Adds the socket's inode, the 10th field, to $unowned_inodes.
note_socket() {
  # shellcheck disable=SC2086 # split into fields on purpose
  set -- $1
  unowned_inodes="$unowned_inodes ${10}"
}

# print_owned_sockets PID OPEN_FILES
# Prints the process as the owner of the sockets among its open files. Sets $other_inodes to the remaining ones.
print_owned_sockets() {
  other_inodes=
  for inode in $unowned_inodes; do
    case $2 in
      *"socket:[$inode]"*)
        { read -r process_name <"/proc/$1/comm"; } 2>/dev/null && section owner "$inode" "$1" "$process_name"
        ;;
      *) other_inodes="$other_inodes $inode" ;;
    esac
  done
}

# Listening sockets (state 0A) come first in these files, so their beginning is enough.
sockets=$(head -q -c 65536 /proc/net/tcp /proc/net/tcp6 2>/dev/null)
unowned_inodes=
usual_separators=$IFS
section listeners
set -f
IFS='
'
for line in $sockets; do
  IFS=$usual_separators
  case $line in
    *":0000 0A "*) ;;
    *) continue ;;
  esac
  for port; do
    case $line in
      *":$port "*":0000 0A "*)
        echo "$line"
        note_socket "$line"
        break
        ;;
    esac
  done
done
IFS=$usual_separators
set +f

# The open files of all processes are read only for sockets that are not the member's.
if [ -n "${member_pid-}" ]; then
  print_owned_sockets "$member_pid" "${member_open_files-}"
  unowned_inodes=$other_inodes
fi
if [ -n "$unowned_inodes" ]; then
  for process in /proc/[0-9]*; do
    print_owned_sockets "${process#/proc/}" "$(ls -l "$process/fd" 2>/dev/null)"
  done
fi
