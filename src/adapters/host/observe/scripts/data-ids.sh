#!/bin/sh
# A part of the search for a member: who owns its data directory, as numbers.
# A container's user has no name on the host.
#
# Arguments: DATA
# Output: the section data-ids with UID:GID, if the directory exists
# Exit codes: none; the next part follows

section data-ids
stat -L -c %u:%g -- "$1" 2>/dev/null
