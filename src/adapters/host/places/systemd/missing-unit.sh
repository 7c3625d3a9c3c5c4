# shellcheck shell=sh
# A unit that does not exist is stopped and disabled already.

# unit_is_missing UNIT
unit_is_missing() {
  [ "$(systemctl show --property=LoadState --value "$1")" = not-found ]
}
