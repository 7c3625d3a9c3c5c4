#!/bin/sh
# A part of the observation: the SHA-256 of files, such as keys. Their content stays on the host.
#
# Arguments: PATH...
# Output: a section "digest INDEX" for each file that can be read
# Exit codes: none; the next part follows

index=0
for path; do
  if [ -f "$path" ] && [ -r "$path" ]; then
    section digest "$index"
    sha256sum <"$path"
  fi
  index=$((index + 1))
done
