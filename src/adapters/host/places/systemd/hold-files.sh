# shellcheck shell=sh
# The drop-in that keeps a stopped unit from starting during a repair. hold.ts has its name too.

# These directories are for programs, so the owner's own stay as they are. /run is for a disk that cannot be written.
hold_places="/etc/systemd/system.control /run/systemd/system.control"

# print_hold_path PLACE UNIT
print_hold_path() {
  printf '%s\n' "$1/${2%.service}.service.d/zz-quorate-hold.conf"
}

# remove_hold UNIT
# Succeeds if there was one. Its condition is its own existence, so the unit can start before systemd is reloaded.
remove_hold() {
  was_held=false
  for place in $hold_places; do
    hold=$(print_hold_path "$place" "$1")
    [ -e "$hold" ] || continue
    rm -f -- "$hold" || fail "$hold keeps $1 from starting, and cannot be removed"
    rmdir -- "${hold%/*}" "$place" 2>/dev/null
    was_held=true
  done
  $was_held
}
