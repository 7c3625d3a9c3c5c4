# shellcheck shell=sh
# Functions that stop and start a unit, whoever has written it. They need scripts/lib/fail.sh.

. ./dependents.sh
. ./missing-unit.sh

# print_spare_file DEPENDENTS_FILE
# Prints the file that takes its place while its disk cannot be written. /run is in memory, and a boot starts the units.
print_spare_file() {
  printf '/run/quorate%s\n' "$(printf %s "$1" | tr / -)"
}

# note_dependents DEPENDENTS_FILE UNITS
# The file names them for start.sh.
note_dependents() {
  if { mkdir -p -- "${1%/*}" && printf '%s\n' "$2" >>"$1"; } 2>/dev/null; then
    sync -- "$1"
  else
    printf '%s\n' "$2" >>"$(print_spare_file "$1")" || fail "$1 cannot be written"
  fi
}

# stop_dependents UNIT DEPENDENTS_FILE IS_FINAL
# They stop before the unit and with their own timeouts, so that the grace time is etcd's alone. With IS_FINAL 1 the
# file is removed: the next start may be months away, and must not start them.
stop_dependents() {
  running=$(print_dependents "$1")
  if [ "$3" = 1 ]; then
    # A file on a read-only disk must not keep etcd running.
    rm -f -- "$2" "$(print_spare_file "$2")" 2>/dev/null || :
  elif [ -n "$running" ]; then
    note_dependents "$2" "$running"
  fi
  [ -n "$running" ] || return 0
  printf '%s\n' "$running" | tr '\n' '\000' | xargs -0 systemctl stop -- ||
    fail "the units that depend on $1 did not stop"
}

# stop_direct_dependents UNIT
# Stops the units whose own restart would start this one again, and leaves those running that depend on them.
stop_direct_dependents() {
  direct=$(print_direct_dependents "$1")
  [ -n "$direct" ] || return 0
  printf '%s\n' "$direct" | tr '\n' '\000' | xargs -0 systemctl stop --job-mode=ignore-requirements -- ||
    fail "the units that depend on $1 did not stop"
}

# stop_unit UNIT GRACE_SECONDS [JOB_MODE]
# SIGTERM, and SIGKILL after the grace time, whatever the unit's own timeout is. A unit that has failed or waits for its
# next automatic restart is stopped too, and is then reported as stopped, not as failed.
stop_unit() {
  if ! message=$(timeout "$2" systemctl stop ${3:+"--job-mode=$3"} "$1" 2>&1) && ! unit_is_missing "$1"; then
    systemctl kill --signal=KILL "$1" 2>/dev/null
    timeout 30 systemctl stop ${3:+"--job-mode=$3"} "$1" ||
      fail "${message:-$1 has not ended 30 s after SIGKILL, as when its disk hangs}"
  fi
  systemctl reset-failed "$1" 2>/dev/null || :
}

# start_unit UNIT
# Does not wait, since etcd reports that it is ready only once there is a quorum.
start_unit() {
  # systemd would delay the start until the automatic restart that it is waiting for. A plain stop would take the units
  # down that depend on it.
  case $(systemctl show --property=SubState --value "$1") in
    auto-restart*) systemctl stop --job-mode=ignore-dependencies "$1" ;;
  esac
  # systemd refuses to start a unit that has failed too often.
  systemctl reset-failed "$1" 2>/dev/null
  systemctl start --no-block "$1"
}
