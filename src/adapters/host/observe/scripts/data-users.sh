#!/bin/sh
# A part of the observation: other processes of etcd that have a member's database open. Open files are compared by
# identity, so a container's own paths, links and relative paths do not matter.
#
# Arguments: DATABASE
# Output: the section database with its size, and a section "data-user PID" with the control groups of each process
# Exit codes: none; the next part follows

database=$1

# has_database PID
has_database() {
  for open_file in "/proc/$1/fd/"*; do
    # shellcheck disable=SC3013 # dash, bash and busybox have -ef
    if [ "$open_file" -ef "$database" ]; then return 0; fi
  done
  return 1
}

member_has_database() {
  [ -n "${member_pid-}" ] && has_database "$member_pid"
}

# For hung-disk.sh.
etcd_pids=${member_pid-}

# etcd locks its database: while the member's process has it, no other etcd works on it.
if [ -f "$database" ] && ! member_has_database; then
  etcd_pids=
  section database
  stat -L -c %s -- "$database" 2>/dev/null
  for process in /proc/[0-9]*; do
    process_name=
    { read -r process_name <"$process/comm"; } 2>/dev/null
    case $process_name in
      etcdutl | etcdctl) continue ;;
      etcd*) ;;
      *) continue ;;
    esac
    etcd_pids="$etcd_pids ${process#/proc/}"
    has_database "${process#/proc/}" || continue
    section data-user "${process#/proc/}"
    cat "$process/cgroup" 2>/dev/null
  done
fi
