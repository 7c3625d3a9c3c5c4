#!/bin/sh
# Creates a file with its folders, whole or not at all. A file that exists stays as it is.
#
# Arguments: PATH MODE SHA256
# Input: the content
# Output: none
# Exit codes: 0 a file is there; 1 not root; 81 other content arrived; otherwise that of what failed

set -eu
. ./lib.sh

path=$1
folder=${path%/*}/
new=$folder.${path##*/}.quorate-new

demand_root
if [ -e "$path" ]; then
  cat >/dev/null
  rm -f -- "$new"
  exit 0
fi
umask 022
mkdir -p -- "$folder"
umask 077
trap 'rm -f -- "$new"' EXIT
rm -f -- "$new"
cat >"$new"
digest=$(sha256sum <"$new")
[ "${digest%% *}" = "$3" ] || fail_digest_mismatch "${digest%% *}"
chmod -- "$2" "$new"
sync -- "$new"
# Unlike a rename, a link never replaces a file.
ln -T -- "$new" "$path"
sync -- "$folder"
