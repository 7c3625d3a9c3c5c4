#!/bin/sh
# Stops somebody else's unit, and the container that it runs. Notes the units that go down with it, for start.sh.
#
# Arguments: UNIT GRACE_SECONDS DEPENDENTS_FILE ENGINE CONTAINER
#   ENGINE, CONTAINER  empty unless the unit runs a container with a name
# Output: none
# Exit codes: 0 it is stopped; 1 failure

. ../../scripts/lib/fail.sh
. ../systemd/unit-process.sh
. ./dependents.sh

unit=$1
grace_seconds=$2
dependents_file=$3
engine=$4
container=$5

# They stop first and with their own timeouts, so that the grace time is etcd's alone.
running=$(print_dependents "$unit")
if [ -n "$running" ]; then
  mkdir -p -- "${dependents_file%/*}" || fail "${dependents_file%/*} cannot be created"
  printf '%s\n' "$running" >>"$dependents_file" || fail "$dependents_file cannot be written"
  sync -- "$dependents_file"
  printf '%s\n' "$running" | tr '\n' '\000' | xargs -0 systemctl stop -- ||
    fail "the units that depend on $unit did not stop"
fi

# The unit's own stop command needs the time to ask the engine.
[ -z "$engine" ] || grace_seconds=$((grace_seconds + 15))
stop_unit "$unit" "$grace_seconds"

# A container outlives a client that was killed. One that is gone is no failure: the next observation decides.
[ -z "$container" ] || "$engine" stop -t 1 -- "$container" >/dev/null 2>&1 || :
