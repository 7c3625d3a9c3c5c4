#!/bin/sh
# Creates a system account that cannot log in, and its group. An existing account is not changed.
#
# Arguments: USER GROUP HOME
# Output: none that quorate reads
# Exit codes: 0 it exists; 83 no program can create it; 1 this is not root; otherwise that of what failed

set -eu
. ./lib/fail.sh
. ./lib/user.sh

user=$1
group=$2
home=$3

# lacks_group
# A number needs no entry, and without getent nothing shows that the group is missing.
lacks_group() {
  case $group in
    *[!0-9]*) command -v getent >/dev/null 2>&1 && ! getent group "$group" >/dev/null 2>&1 ;;
    *) return 1 ;;
  esac
}

if id -u -- "$user" >/dev/null 2>&1; then
  if ! is_root || ! lacks_group; then exit 0; fi
  if command -v groupadd >/dev/null 2>&1; then
    groupadd --system "$group"
  elif command -v systemd-sysusers >/dev/null 2>&1; then
    printf 'g %s -\n' "$group" | systemd-sysusers -
  else
    fail_missing_program "neither groupadd nor systemd-sysusers is installed"
  fi
  exit 0
fi
is_root || fail "only root can create a user"
if command -v useradd >/dev/null 2>&1; then
  getent group "$group" >/dev/null 2>&1 || groupadd --system "$group"
  useradd --system --gid "$group" --home-dir "$home" --no-create-home --shell /usr/sbin/nologin "$user"
elif command -v systemd-sysusers >/dev/null 2>&1; then
  printf 'g %s -\nu %s -:%s "etcd" %s /usr/sbin/nologin\n' "$group" "$user" "$group" "$home" | systemd-sysusers -
else
  fail_missing_program "neither useradd nor systemd-sysusers is installed"
fi
id -u -- "$user" >/dev/null
