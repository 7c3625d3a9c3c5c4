#!/bin/sh
# Creates, redirects or removes a symbolic link in a folder that others use too. Nothing but the expected link is
# replaced or removed. Missing folders are created with mode 0755, and existing ones stay as they are.
#
# Arguments: PATH FROM TO
#   FROM  where the link leads now; empty when nothing is expected there
#   TO    where it is to lead; empty to remove it
# Output: none
# Exit codes: 0 the link is in place, or gone; 82 something else is at PATH; 84 untrusted link; 85 no permission;
#   otherwise that of what failed

set -eu
. ./lib/private-folder.sh

path=$1
from=$2
to=$3

folder=${path%/*}
entry=./${path##*/}

# leads_to TARGET
leads_to() {
  [ -L "$entry" ] && [ "$(readlink -- "$entry")" = "$1" ]
}

if [ -z "$to" ]; then
  [ -d "${folder:-/}" ] || exit 0
  enter_parent "$path"
  if leads_to "$from"; then rm -f -- "$entry"; fi
  exit 0
fi

create_and_enter_folder "$folder" 022
if leads_to "$to"; then
  exit 0
elif leads_to "$from"; then
  enter_private_folder_beside "$path"
  ln -s -- "$to" new
  publish new "$path"
elif [ -e "$entry" ] || [ -L "$entry" ]; then
  fail_in_the_way "$path is there, and quorate did not write it"
else
  # Unlike a rename, this replaces nothing that has appeared since the check.
  ln -sT -- "$to" "$entry"
fi
