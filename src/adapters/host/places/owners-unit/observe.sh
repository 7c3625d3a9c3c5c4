#!/bin/sh
# A part of the observation: the units that a stop of the member's unit would take down. Changes nothing.
#
# Arguments: UNIT
# Output: the section dependents
# Exit codes: none; the next part follows

. ./dependents.sh

section dependents
print_dependents "$1" 2>/dev/null
