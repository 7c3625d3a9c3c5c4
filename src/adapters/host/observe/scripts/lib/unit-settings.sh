# shellcheck shell=sh
# The settings that systemd has loaded for a unit. They do not include its command line or its environment.

# print_unit_settings UNIT
# Prints each unit once per observation, and nothing on a host without systemd.
print_unit_settings() {
  [ -d /run/systemd/system ] || return 0
  case "${printed_units-} " in
    *" $1 "*) return 0 ;;
  esac
  printed_units="${printed_units-} $1"
  section held "$1"
  unit_properties=Id,LoadState,UnitFileState,FragmentPath,DropInPaths,User,Group,LimitNOFILE,MemoryMax,Type,Restart
  systemctl show --property="$unit_properties,StandardOutput" -- "$1" 2>/dev/null
}
