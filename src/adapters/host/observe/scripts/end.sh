#!/bin/sh
# The last part of an observation. Its section shows that the answer is complete.
#
# Arguments: none
# Output: the section clock, with the host's time in nanoseconds
# Exit codes: 0

clock=$(date +%s%N)
case $clock in
  # The `date` of BusyBox has no nanoseconds. A file of a new process in /proc has the time at which it is first seen.
  *[!0-9]*) clock=$(stat -L -c '%Y %y' /proc/self/stat | sed -n 's/ .*\.\([0-9]\{9\}\) .*/\1/p') ;;
esac
section clock "$clock"
exit 0
