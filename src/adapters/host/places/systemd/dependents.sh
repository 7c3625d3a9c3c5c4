# shellcheck shell=sh
# Finds the units that systemd stops together with a unit: by Requires=, Requisite=, BindsTo= and PartOf=.

dependent_properties=RequiredBy,RequisiteOf,BoundBy,ConsistsOf

# names_dependents TEXT
# Succeeds when this output of `systemctl show` has a unit in one of these properties.
names_dependents() {
  case $1 in
    *RequiredBy=[![:space:]]* | *RequisiteOf=[![:space:]]*) return 0 ;;
    *BoundBy=[![:space:]]* | *ConsistsOf=[![:space:]]*) return 0 ;;
    *) return 1 ;;
  esac
}

# print_dependents UNIT
# Prints those that run, one per line, also through other units.
print_dependents() (
  set -f
  seen=" $1 "
  while [ $# -gt 0 ]; do
    dependents=$(systemctl show --property="$dependent_properties" --value -- "$1")
    shift
    for dependent in $dependents; do
      case $seen in
        *" $dependent "*) continue ;;
      esac
      seen="$seen$dependent "
      set -- "$@" "$dependent"
      case $(systemctl show --property=ActiveState --value -- "$dependent") in
        active | activating | reloading) printf '%s\n' "$dependent" ;;
      esac
    done
  done
)
