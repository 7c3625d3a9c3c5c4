#!/bin/sh
# Starts a unit. Does not wait, since etcd reports that it is ready only once there is a quorum.
#
# Arguments: UNIT
# Output: none
# Exit codes: that of `systemctl start`

unit=$1

# systemd would delay the start until the automatic restart that it is waiting for.
case $(systemctl show --property=SubState --value "$unit") in
  auto-restart*) systemctl stop "$unit" ;;
esac
# systemd refuses to start a unit that has failed too often.
systemctl reset-failed "$unit" 2>/dev/null
systemctl start --no-block "$unit"
