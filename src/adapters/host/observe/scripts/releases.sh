#!/bin/sh
# A part of the observation: size, time and mode of the files of releases, to be compared with their manifests.
#
# Arguments: FOLDER...
# Output: a section "files INDEX" for each folder that has a manifest
# Exit codes: none; the next part follows

index=0
for folder; do
  if [ -f "$folder/manifest" ]; then
    section files "$index"
    (cd -- "$folder" && stat -c '%s %.Y %a %n' -- *) 2>/dev/null
  fi
  index=$((index + 1))
done
