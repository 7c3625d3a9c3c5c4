#!/bin/sh
# A part of the observation: the folders behind links in place of data or binaries, if quorate may follow these links.
#
# Arguments: PROTECTED_FOLDERS PATH...
#   PROTECTED_FOLDERS  folders of the operating system, separated by spaces
# Output: the section followed, with lines as in stats.sh
# Exit codes: none; the next part follows

. ../../scripts/lib/enter-folder.sh

protected_folders=$1
shift

section followed
for path; do
  if [ -L "$path" ] && [ -n "$(print_linked_folder "$path" "$protected_folders")" ]; then
    stat -L -c %f:%s:%U:%G:%n -- "$path"
  fi
done
