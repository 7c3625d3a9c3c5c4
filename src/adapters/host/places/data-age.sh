#!/bin/sh
# A part of the observation of a member that its owner starts: the age of its data. Changes nothing.
#
# Arguments: MARKER DATA
# Output: the section data-age
# Exit codes: none; the next part follows

. ../observe/scripts/lib/data-age.sh

section data-age
print_data_age "$1" "$2"
