# shellcheck shell=sh
# From systemd 255 on, every unit has NeedDaemonReload=yes once any unit was enabled without a reload, as snapd does.

# print_with_own_reload UNIT PROPERTIES
# Prints this output of `systemctl show`. It has NeedDaemonReload=yes only if the unit's own files may have changed.
print_with_own_reload() {
  case $2 in
    *NeedDaemonReload=yes*)
      if has_unchanged_files "$1"; then
        printf '%s\n' "$2" | sed 's/^NeedDaemonReload=yes$/NeedDaemonReload=no/'
        return
      fi
      ;;
  esac
  printf '%s\n' "$2"
}

# has_unchanged_files UNIT
# Fails where systemd's answer is about the unit itself, and where the times of its files cannot be compared.
has_unchanged_files() (
  # This unit has no file that could have changed.
  [ "$(systemctl show --property=NeedDaemonReload init.scope)" = NeedDaemonReload=yes ] || exit 1
  # The first is empty until systemd is reloaded.
  for property in UnitsLoadTimestamp UnitsLoadStartTimestamp; do
    loaded_at=$(systemctl show --timestamp=us+utc --value --property="$property")
    [ -z "$loaded_at" ] || break
  done
  name=${1%.service}.service
  set -f
  # shellcheck disable=SC2046 # split into paths on purpose
  set -- $(systemctl show --value --property=FragmentPath,DropInPaths -- "$1")
  for directory in $(systemctl show --value --property=UnitPath); do
    for path in "$directory/$name" "$directory/$name.d"; do
      [ ! -e "$path" ] || set -- "$@" "$path"
    done
  done
  # It fails for a file that is gone.
  [ $# -gt 0 ] && changed=$(find -H "$@" -maxdepth 0 -newerct "$loaded_at") && [ -z "$changed" ]
) 2>/dev/null
