#!/bin/sh
# Whether a file exists on the machine of an engine.
#
# Arguments: PATH
#   PATH  absolute
# Output: "present" or "absent"; nothing when a directory on the way may not be entered
# Exit codes: 0

nearest=$1
while [ ! -e "$nearest" ]; do
  nearest=$(dirname -- "$nearest")
done
if [ "$nearest" = "$1" ]; then
  echo present
elif [ -x "$nearest" ]; then
  echo absent
fi
