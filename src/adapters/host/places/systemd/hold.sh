#!/bin/sh
# Keeps a unit from starting, whatever wants it, also after a reboot. A process that runs goes on, unless IS_STOPPED.
#
# Arguments: UNIT IS_STOPPED
#   IS_STOPPED  1 if the unit was found stopped, so that whatever has started it since is undone
# Output: none
# Exit codes: 0 it is held; 1 failure

. ../../scripts/lib/fail.sh
. ./hold-files.sh
. ./unit-process.sh

unit=$1
is_stopped=$2
umask 022

# write_hold PATH
write_hold() {
  mkdir -p -- "${1%/*}" &&
    printf '%s\n' \
      "# A repair of quorate has stopped this member. Nothing starts it until quorate does, or undoes the repair." \
      "# To bring it back, run the repair again. To start the member without that, remove this file:" \
      "#   rm $1 && systemctl daemon-reload" \
      "[Unit]" "ConditionPathExists=!$1" >"$1.new" &&
    sync -- "$1.new" && mv -f -- "$1.new" "$1" && sync -- "${1%/*}"
}

unit_is_missing "$unit" && exit 0

is_written=false
for place in $hold_places; do
  hold=$(print_hold_path "$place" "$unit")
  if write_hold "$hold" 2>/dev/null; then
    is_written=true
    break
  fi
  rm -f -- "$hold.new" 2>/dev/null
  rmdir -- "${hold%/*}" "$place" 2>/dev/null
done
$is_written || fail "no drop-in can be written for $unit"
systemctl daemon-reload || exit 1

[ "$is_stopped" = 1 ] || exit 0
case $(print_property ActiveState "$unit") in
  inactive | failed) ;;
  *) stop_unit "$unit" 20 ignore-requirements ;;
esac
