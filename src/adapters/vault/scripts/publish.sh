#!/bin/sh
# Checks an upload and gives it its name, unless that is in use. A cut connection looks like the end of the input, so
# upload.sh cannot do this itself.
#
# Arguments: TEMPORARY OBJECT SHA256 FOLDER VAULT
#   FOLDER  the folder of both files
#   VAULT   the top folder of the vault
# Output: "created" or "exists"
# Exit codes: 0 in both cases; 1 wrong content; otherwise that of what failed

temporary=$1
object=$2
sha256=$3
folder=$4
vault=$5

[ "$(sha256sum <"$temporary")" = "$sha256  -" ] || {
  echo "the upload differs from what was sent" >&2
  exit 1
}
sync "$temporary" || exit
# shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
if ln -T "$temporary" "$object" || [ "$temporary" -ef "$object" ]; then
  result=created
elif [ -e "$object" ]; then
  result=exists
else
  exit 1
fi
rm -f "$temporary" && sync "$folder" "$folder/.." "$vault" && printf %s "$result"
