#!/bin/sh
# Lists the units and containers that may run etcd, also those that are stopped. It changes nothing. A container's
# environment is printed whole; quorate keeps only etcd's variables of it.
#
# Arguments: none
# Output: the section units with a name on each line, and a section containers with JSON for each runtime
# Exit codes: 0

. ./runtimes.sh

patience_seconds=3

if [ -d /run/systemd/system ]; then
  section units
  {
    timeout "$patience_seconds" systemctl list-units --all --plain --no-legend '*etcd*.service'
    timeout "$patience_seconds" systemctl list-unit-files --no-legend '*etcd*.service'
  } 2>/dev/null | sed -n '/ not-found /d; s/\.service .*//p'
fi

# print_containers RUNTIME
print_containers() {
  ids=$(timeout "$patience_seconds" "$1" ps --all --no-trunc --format '{{.ID}} {{.Command}}' |
    sed -n '/etcd/s/ .*//p' | head -n 8)
  [ -n "$ids" ] || return 0
  section containers
  # shellcheck disable=SC2086 # split into IDs on purpose
  timeout "$patience_seconds" "$1" inspect $ids | head -c 1048576
}

for runtime in docker podman; do
  if runtime_is_used "$runtime"; then print_containers "$runtime" 2>/dev/null; fi
done
