#!/bin/sh
# Stops somebody else's unit after the units that depend on it, and then the container that it runs.
#
# Arguments: UNIT GRACE_SECONDS DEPENDENTS_FILE IS_FINAL ENGINE CONTAINER
#   ENGINE, CONTAINER  empty unless the unit runs a container with a name
# Output: none
# Exit codes: 0 it is stopped; 1 failure

. ../../scripts/lib/fail.sh
. ../systemd/unit-process.sh

unit=$1
grace_seconds=$2
dependents_file=$3
is_final=$4
engine=$5
container=$6

stop_dependents "$unit" "$dependents_file" "$is_final"

# The unit's own stop command needs the time to ask the engine.
[ -z "$engine" ] || grace_seconds=$((grace_seconds + 15))
stop_unit "$unit" "$grace_seconds"

# A container outlives a client that was killed. One that is gone is no failure: the next observation decides.
[ -z "$container" ] || "$engine" stop -t 1 -- "$container" >/dev/null 2>&1 || :
