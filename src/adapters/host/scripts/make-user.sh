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

if id -u -- "$user" >/dev/null 2>&1; then exit 0; fi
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
