#!/bin/sh
# Writes or removes a start script's note. Anything else at its path stays, such as a directory or a longer file.
#
# Arguments: PATH HOW TEXT
#   HOW   put, remove, or try: fail where "put" would, and leave no file
#   TEXT  an ID; empty for a note that only has to exist
# Output: none
# Exit codes: 0 done; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh
. ./lib/attributes.sh

note=./${1##*/}
how=$2
text=$3
draft=./.quorate-note

[ -d "${1%/*}" ] || exit 0
enter_parent "$1"
ownership=$(stat -c %u:%g .)
if [ -e "$note" ] || [ -L "$note" ]; then
  if [ -L "$note" ] || [ ! -f "$note" ] || [ "$(stat -c %s "$note")" -gt 22 ]; then exit 0; fi
  if [ "$how" = put ] && { [ -z "$text" ] || [ "$(head -c 22 "$note")" = "$text" ]; }; then exit 0; fi
  ownership=$(stat -c %u:%g "$note")
fi
if [ "$how" = remove ]; then
  rm -f "$note"
  exit 0
fi

# etcd's user may own this directory, so the draft is made where only this user can replace it by a link.
exec 8<.
rm -rf "$draft"
create_and_enter_own_folder "$PWD/${draft#./}"
umask 022
if [ -n "$text" ]; then printf '%s\n' "$text"; fi >note
set_owner "$ownership" note
sync note
if [ "$how" = put ]; then mv -fT note "/proc/self/fd/8/$note"; fi
cd -P /proc/self/fd/8/.
rm -rf "$draft"
sync .
