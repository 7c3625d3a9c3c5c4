#!/bin/sh
# A part of the observation: what lies beside a member's data. The content of a file leaves the host only if it could be
# an ID.
#
# Arguments: DIRECTORY...
# Output: for each directory that can be read, the sections beside (its names) and notes (lines NAME/CONTENT)
# Exit codes: none; the next part follows

print_notes() {
  find "$1/" -maxdepth 1 -type f -size -23c 2>/dev/null | head -n 50 | while IFS= read -r note_path; do
    case $note_path in "$1"/*) ;; *) continue ;; esac
    note_text=$(head -c 22 -- "$note_path" 2>/dev/null) || continue
    case $note_text in
      *[!0-9a-f\ ]*) ;;
      *) printf '%s/%s\n' "${note_path##*/}" "$note_text" ;;
    esac
  done
}

note_index=0
for note_directory in "$@"; do
  if [ -d "$note_directory" ] && [ -r "$note_directory" ]; then
    section beside "$note_index"
    # shellcheck disable=SC2012 # the names are only compared
    ls -A -- "$note_directory" | head -n 201
    section notes "$note_index"
    print_notes "$note_directory"
  fi
  note_index=$((note_index + 1))
done
