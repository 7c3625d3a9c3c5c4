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

# print_property PROPERTIES UNIT
# Prints the words in these properties, one per line. A client's host may have a systemd that lacks `--value`.
print_property() {
  systemctl show --property="$1" -- "$2" | sed 's/^[^=]*=//' | tr ' ' '\n' | grep . || :
}

# only_running
# Copies those of the units in its input that run.
only_running() {
  while IFS= read -r candidate; do
    case $(print_property ActiveState "$candidate") in
      active | activating | reloading) printf '%s\n' "$candidate" ;;
    esac
  done
}

# print_every_dependent UNIT
# Prints them one per line, also through other units, and whether they run or not.
print_every_dependent() (
  set -f
  seen=" $1 "
  while [ $# -gt 0 ]; do
    dependents=$(print_property "$dependent_properties" "$1")
    shift
    for dependent in $dependents; do
      case $seen in
        *" $dependent "*) continue ;;
      esac
      seen="$seen$dependent "
      set -- "$@" "$dependent"
      printf '%s\n' "$dependent"
    done
  done
)

# print_dependents UNIT
# Prints those that run.
print_dependents() {
  print_every_dependent "$1" | only_running
}

# print_bound UNIT
# Prints those that systemd stops even when it is told to ignore requirements. A unit may be printed twice.
print_bound() {
  print_property BoundBy "$1" | only_running | while IFS= read -r bound; do
    printf '%s\n' "$bound"
    print_dependents "$bound"
  done
}

# print_direct_dependents UNIT
# Prints those that run, and depend on the unit without another one in between.
print_direct_dependents() {
  print_property "$dependent_properties" "$1" | only_running
}
