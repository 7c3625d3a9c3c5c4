#!/bin/sh
# The last part of an observation. Its section shows that the answer is complete.
#
# Arguments: none
# Output: the section clock, with the host's time in nanoseconds
# Exit codes: 0

section clock "$(date +%s%N)"
exit 0
