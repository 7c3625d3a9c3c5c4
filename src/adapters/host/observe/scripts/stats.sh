#!/bin/sh
# A part of the observation: kind, mode, size and owner of paths. Links are not followed.
#
# Arguments: PATH...
# Output: the section stats, and a section "link INDEX" with the target of each link
# Exit codes: none; the next part follows

section stats
stat -c %f:%s:%U:%G:%n -- "$@" 2>/dev/null

index=0
for path; do
  if [ -L "$path" ]; then
    section link "$index"
    readlink -- "$path"
  fi
  index=$((index + 1))
done
