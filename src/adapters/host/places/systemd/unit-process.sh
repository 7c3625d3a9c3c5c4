# shellcheck shell=sh
# Functions that stop and start a unit, whoever has written it. They need scripts/lib/fail.sh.

. ./missing-unit.sh

# stop_unit UNIT GRACE_SECONDS
# SIGTERM, and SIGKILL after the grace time, whatever the unit's own timeout is. A unit that has failed or waits for its
# next automatic restart is stopped too, and is then reported as stopped, not as failed.
stop_unit() {
  if ! message=$(timeout "$2" systemctl stop "$1" 2>&1) && ! unit_is_missing "$1"; then
    systemctl kill --signal=KILL "$1" 2>/dev/null
    systemctl stop "$1" || fail "$message"
  fi
  systemctl reset-failed "$1" 2>/dev/null || :
}

# start_unit UNIT
# Does not wait, since etcd reports that it is ready only once there is a quorum.
start_unit() {
  # systemd would delay the start until the automatic restart that it is waiting for.
  case $(systemctl show --property=SubState --value "$1") in
    auto-restart*) systemctl stop "$1" ;;
  esac
  # systemd refuses to start a unit that has failed too often.
  systemctl reset-failed "$1" 2>/dev/null
  systemctl start --no-block "$1"
}
