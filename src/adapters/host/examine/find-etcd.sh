#!/bin/sh
# Lists the units and containers that may run etcd, also those that are stopped. It changes nothing. A container's
# environment is printed whole; quorate keeps only etcd's variables of it.
#
# Arguments: none
# Output: the section units with a name on each line; for each runtime the sections containers and volumes with JSON;
#   a section engine-unit for each unit that may run such a container, and a section script for what it starts; the
#   section cut
# Exit codes: 0

. ./runtimes.sh
. ./time-limit.sh

patience_seconds=10

# A unit that starts a container by its name need not say what runs in it. A name counts only as a whole word.
signs='[eE][tT][cC][dD]'

# print_containers RUNTIME
print_containers() {
  listed=$(limited "$patience_seconds" containers "$1" ps --all --no-trunc \
    --format '{{.ID}} {{.Names}} {{.Image}} {{.Command}}' | grep etcd | head -n 16)
  [ -n "$listed" ] || return 0
  names=$(printf '%s\n' "$listed" | cut -d ' ' -f 2 | tr '\n' '|')
  signs="$signs|(^|[^[:alnum:]])(${names%|})([^[:alnum:]]|\$)"
  section containers "$1"
  # shellcheck disable=SC2046 # split into IDs on purpose
  limited "$patience_seconds" containers "$1" inspect $(printf '%s\n' "$listed" | cut -d ' ' -f 1) | head -c 1048576
}

# print_volumes RUNTIME
# Only those with a name of their own.
print_volumes() {
  volumes=$(limited "$patience_seconds" volumes "$1" volume ls --quiet | grep -vE '^[0-9a-f]{64}$' | head -n 500)
  [ -n "$volumes" ] || return 0
  section volumes "$1"
  # shellcheck disable=SC2086 # split into names on purpose
  limited "$patience_seconds" volumes "$1" volume inspect $volumes | head -c 1048576
}

# print_starts
# Prints the file and the program of each ExecStart=, or the script that it gives to a shell.
print_starts() {
  grep -sH '^[[:space:]]*ExecStart[[:space:]]*=' /etc/systemd/system/*.service /etc/systemd/system/*.service.d/*.conf \
    /run/systemd/generator/*.service /usr/lib/systemd/system/*etcd*.service |
    sed -nE 's,:[[:space:]]*ExecStart[[:space:]]*=[-@:+!" ]*([^ ]*/(ba|da)?sh +(/))?([^" ]+).*, \3\4,p'
}

# print_units
# Those with etcd in their name, and those that start it directly. A template stands for its instances.
print_units() {
  set -- '*etcd*.service'
  while read -r unit_file program; do
    [ "${program##*/}" = etcd ] || continue
    if grep -qE 'etcd +(gateway|grpc-proxy)' -- "$unit_file"; then continue; fi
    unit_file=${unit_file%.service*}
    case $unit_file in
      *@) set -- "$@" "${unit_file##*/}?*.service" ;;
      *) set -- "$@" "${unit_file##*/}.service" ;;
    esac
  done <<STARTS
$(print_starts)
STARTS
  limited "$patience_seconds" units systemctl list-units --all --plain --no-legend -- "$@"
  limited "$patience_seconds" units systemctl list-unit-files --no-legend -- "$@"
}

# print_engine_units
print_engine_units() {
  print_starts | while read -r unit_file script; do
    # A larger file is a program.
    [ -f "$script" ] && [ "$(stat -L -c %s -- "$script")" -le 65536 ] || script=/dev/null
    grep -qE 'docker|podman' -- "$unit_file" "$script" || continue
    { echo "$unit_file" && cat -- "$unit_file" "$script"; } | grep -qE "$signs" || continue
    unit_file=${unit_file%.service*}
    section engine-unit "${unit_file##*/}"
    grep -qE 'docker|podman' -- "$script" || continue
    section script "$script"
    cat -- "$script"
  done
}

print_runners() {
  if [ -d /run/systemd/system ]; then
    section units
    print_units 2>/dev/null | sed -n '/ not-found /d; s/\.service .*//p'
  fi

  for runtime in docker podman; do
    if runtime_is_used "$runtime"; then print_containers "$runtime" 2>/dev/null; fi
  done

  engine_units=
  if [ -d /run/systemd/system ]; then engine_units=$(print_engine_units 2>/dev/null); fi
  if [ -n "$engine_units" ]; then
    printf '%s\n' "$engine_units"
    for runtime in docker podman; do
      if runtime_is_used "$runtime"; then print_volumes "$runtime" 2>/dev/null; fi
    done
  fi
}

noting_cuts print_runners
