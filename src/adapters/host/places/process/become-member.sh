#!/bin/sh
# Records this process, and then becomes the member. So a member that was started is always recorded, even when quorate
# or its shell is killed.
#
# Arguments: RUN_SCRIPT STATE
# Output: the process ID; all later output goes to STATE/etcd.log
# Exit codes: that of etcd; others when the record could not be written

set -e
run_script=$1
state=$2

read -r boot_id </proc/sys/kernel/random/boot_id
read -r process_status <"/proc/$$/stat"
# After the program's name, the 20th field is the start time.
# shellcheck disable=SC2086 # split into fields on purpose
set -- ${process_status##*) }
printf '%s %s %s\n' "$$" "${20}" "$boot_id" >"$state/etcd.pid.new"
mv -fT -- "$state/etcd.pid.new" "$state/etcd.pid"
echo "$$"

exec >>"$state/etcd.log" 2>&1 </dev/null
exec "$run_script"
