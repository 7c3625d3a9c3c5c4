#!/bin/sh
# A part of a client's observation: its systemd unit and its process. Changes nothing.
#
# Arguments: UNIT PAUSE_NOTE PROGRAM DIRECTORY MEMBER_UNIT...
#   DIRECTORY  has quorate's files for the client
# Output: the sections unit, dependents, unit-file, environment-file, requirement, closed, paused, log, namesakes,
#   process, variables and readyz
# Exit codes: 1 not root, or systemd does not answer; otherwise the next part follows

. ../kubeadm/lib.sh
. ../places/static-pod/pods.sh
. ../places/static-pod/readyz.sh
. ../places/systemd/dependents.sh
. ../places/systemd/needs-reload.sh
. ./process.sh
. ./unit-files.sh

demand_root

unit=$1
pause_note=$2
program=$3
directory=$4
shift 4

properties=Id,LoadState,ActiveState,SubState,Job,MainPID,InvocationID,NRestarts,NeedDaemonReload,ControlGroup
properties=$properties,User,Group,SupplementaryGroups,$dependent_properties
shown=$(systemctl show --property="$properties" -- "$unit") || fail "systemd does not show $unit"
section unit
print_with_own_reload "$unit" "$shown"
systemctl show --property=Version

# shown_value PROPERTY
shown_value() {
  printf '%s\n' "$shown" | sed -n "s/^$1=//p"
}

section dependents
if names_dependents "$shown"; then print_dependents "$unit"; fi

# A directory that is still missing will be open to all.
user=$(shown_value User)
if [ -n "$user" ] && [ -z "$(shown_value SupplementaryGroups)" ] && command -v setpriv >/dev/null; then
  group=$(shown_value Group)
  as_user() { setpriv --reuid="$user" --regid="${group:-$(id -g -- "$user")}" --init-groups "$@" 2>/dev/null; }
  while [ ! -d "$directory/" ]; do directory=${directory%/*}; done
  if as_user true && ! as_user test -x "$directory/"; then section closed "$directory"; fi
fi

print_unit_files "$unit"
for member_unit; do
  print_requirements "$(shown_value Id)" "$member_unit"
done

[ ! -f "$pause_note" ] || section paused

case $shown in
  *LoadState=not-found*)
    section namesakes
    print_pids "$program"
    ;;
  *ActiveState=failed* | *ActiveState=activating*)
    section log
    journalctl --quiet --no-pager --output=cat --lines=1 "_SYSTEMD_UNIT=$unit" 2>/dev/null
    ;;
esac

# A start script that does not replace itself stays the unit's main process.
main_pid=$(shown_value MainPID)
control_group=$(shown_value ControlGroup)
if [ "${main_pid:-0}" != 0 ] && [ -n "$control_group" ] && ! grep -qxsF -e "$program" "/proc/$main_pid/comm"; then
  for pid in $(print_pids "$program"); do
    if cut -d : -f 3- "/proc/$pid/cgroup" 2>/dev/null | grep -qxF -e "$control_group"; then main_pid=$pid; fi
  done
fi
print_process "${main_pid:-0}"

# print_flag NAME
print_flag() {
  tr '\000' ' ' 2>/dev/null <"/proc/$main_pid/cmdline" | sed -n "s/.* --$1[= ]\([^ ]*\).*/\1/p"
}

if [ "$program" = kube-apiserver ] && [ -n "$prober" ]; then
  address=$(print_flag bind-address)
  port=$(print_flag secure-port)
  case $address in
    '' | 0.0.0.0 | ::) address=127.0.0.1 ;;
    *:*) address="[$address]" ;;
  esac
  section readyz
  print_readyz_at "$address:${port:-6443}" 2>/dev/null
fi
