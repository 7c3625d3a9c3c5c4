# shellcheck shell=sh
# Finds the units that systemd stops together with a unit: by Requires=, Requisite=, BindsTo= and PartOf=.

# print_dependents UNIT
# Prints those that run, one per line, also through other units.
print_dependents() (
  set -f
  seen=" $1 "
  while [ $# -gt 0 ]; do
    dependents=$(systemctl show --property=RequiredBy,RequisiteOf,BoundBy,ConsistsOf --value -- "$1")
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
