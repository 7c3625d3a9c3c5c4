# shellcheck shell=sh
# The record of a member's process: STATE/etcd.pid has its ID, its start time and the boot ID. The ID alone may have
# been given to another process.

# member_is_running STATE
# Succeeds when the recorded process runs. Sets $recorded_pid ("" without a record), $recorded_boot_id and $boot_id.
member_is_running() {
  recorded_pid=
  recorded_start=
  recorded_boot_id=
  boot_id=
  process_status=
  { read -r recorded_pid recorded_start recorded_boot_id <"$1/etcd.pid"; } 2>/dev/null
  [ -n "$recorded_pid" ] || return 1
  { read -r boot_id </proc/sys/kernel/random/boot_id; } 2>/dev/null
  { read -r process_status <"/proc/$recorded_pid/stat"; } 2>/dev/null
  # After the program's name, the 1st field is the state (Z: it has ended) and the 20th the start time.
  # shellcheck disable=SC2086 # split into fields on purpose
  set -- ${process_status##*) }
  [ "${20-}" = "$recorded_start" ] && [ "${1:-Z}" != Z ] && [ "$boot_id" = "$recorded_boot_id" ]
}
