# shellcheck shell=sh
# Functions that reach a member's process and its machine, also from a privileged helper container.

. ../scripts/lib/fail.sh

PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin

print_etcd_pids() {
  for name_file in /proc/[0-9]*/comm; do
    { read -r program_name <"$name_file"; } 2>/dev/null || continue
    case $program_name in
      etcdctl* | etcdutl*) ;;
      etcd*) name_file=${name_file%/comm} && echo "${name_file#/proc/}" ;;
    esac
  done
}

# find_member DATA
# Sets $member_pid. Fails unless an etcd has this database open.
find_member() {
  for member_pid in $(print_etcd_pids); do
    for open_file in "/proc/$member_pid/fd/"*; do
      # shellcheck disable=SC3013 # dash, bash and busybox have -ef
      if [ "$open_file" -ef "$1/member/snap/db" ]; then return 0; fi
    done
  done
  member_pid=
  return 1
}

# demand_member DATA
demand_member() {
  find_member "$1" || fail_cannot_drill "no process named etcd is seen to have $1/member/snap/db open"
}

# share_namespace KIND PID OTHER_PID
share_namespace() {
  [ "$(readlink "/proc/$2/ns/$1")" = "$(readlink "/proc/$3/ns/$1")" ]
}

# on_machine PID PROGRAM ARGUMENT...
# Runs a program of the machine in the network of that process.
on_machine() {
  network_pid=$1
  shift
  if share_namespace mnt $$ 1 && share_namespace net $$ "$network_pid"; then
    "$@"
  else
    nsenter -m/proc/1/ns/mnt "-n/proc/$network_pid/ns/net" -- "$@"
  fi
}
