#!/bin/sh
# Reads the kernel's counters of the host, of one process and of its control groups. It changes nothing, and touches no
# disk of a running member, which may hang.
#
# Arguments: PID PATH...
#   PID   0 for no process
#   PATH  a file or directory whose last change is wanted, with those of the WAL and snapshot files in it
# Output: the section changes, with lines `TIME PATH`; the section files, with lines `PATH:LINE`; for a process also the
#   sections start-*
# Exit codes: 0

. ../places/systemd/foreign-start.sh

pid=$1
shift
groups=/sys/fs/cgroup

# print_groups MOUNT PATH
# Prints the files of a control group and of all above it.
print_groups() {
  # The group lies outside of what this host's namespace shows.
  case $2 in /..*) return 0 ;; esac
  path=${2%/}
  # In a container, the mount may begin below the root of the hierarchy.
  while [ -n "$path" ] && [ ! -d "$1$path" ]; do
    case $path in
      /*/*) path=/${path#/*/} ;;
      *) path= ;;
    esac
  done
  mount=$1
  set --
  while :; do
    for name in cpu.max cpu.cfs_quota_us cpu.cfs_period_us cpu.stat \
      memory.max memory.current memory.events memory.limit_in_bytes memory.usage_in_bytes memory.oom_control \
      io.max blkio.throttle.write_bps_device blkio.throttle.write_iops_device \
      blkio.throttle.read_bps_device blkio.throttle.read_iops_device cgroup.events freezer.state; do
      [ ! -f "$mount$path/$name" ] || set -- "$@" "$mount$path/$name"
    done
    [ -n "$path" ] || break
    path=${path%/*}
  done
  grep -s '' /dev/null "$@"
}

section changes
for watched; do
  TZ=UTC0 stat -L -c '%z %n' -- "$watched" "$watched"/*.wal "$watched"/*.snap 2>/dev/null
done

section files
grep -s '' /proc/uptime /proc/pressure/* /proc/diskstats "/proc/$pid/stat" "/proc/$pid/task/"*/schedstat
# By this path it is not taken for the member's process.
grep -s '' /dev/null /proc/1/task/1/stat
grep -sE '^(cpu|btime)' /dev/null /proc/stat
# A node of Kubernetes may have thousands of mounts.
grep -s '' /dev/null /proc/self/mountinfo | head -c 2097152
echo

[ -r "/proc/$pid/cgroup" ] || exit 0
while IFS=: read -r _ controllers group; do
  case ,$controllers, in
    ,,)
      if [ -f "$groups/cgroup.controllers" ]; then
        print_groups "$groups" "$group"
      else
        print_groups "$groups/unified" "$group"
      fi
      ;;
    *,cpu,* | *,memory,* | *,blkio,* | *,freezer,*) print_groups "$groups/$controllers" "$group" ;;
  esac
done <"/proc/$pid/cgroup"
print_running_start "$pid" 2>/dev/null
exit 0
