#!/bin/sh
# A part of a client's observation: who owns its files, and when they were written. Changes nothing.
#
# Arguments: PATH...
# Output: a section "file INDEX" for each file, with its owner and its time in UTC
# Exit codes: none; the next part follows

index=0
for path; do
  if [ -f "$path" ]; then
    section file "$index"
    TZ=UTC0 stat -L -c '%U %y' -- "$path"
  fi
  index=$((index + 1))
done
