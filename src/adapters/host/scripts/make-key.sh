#!/bin/sh
# Creates a private key, which never leaves the host, and a certificate request for it. An existing key is kept, so that
# a repeated script requests a certificate for the same key.
#
# Arguments: PATH OWNER:GROUP OPTION...
#   OPTION  for `openssl genpkey`, to choose the algorithm
# Output: the request as PEM
# Exit codes: 0 success; 83 openssl is missing; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/private-folder.sh
. ./lib/attributes.sh

path=$1
ownership=$2
shift 2

key=../${path##*/}

command -v openssl >/dev/null 2>&1 || fail_missing_program "openssl is not installed"
enter_private_folder_beside "$path"
# This ends the script when the key is a link that must not be followed.
if is_root && [ -L "$key" ]; then resolve_trusted_links "$path"; fi
if [ ! -s "$key" ]; then
  openssl genpkey "$@" -out new 2>/dev/null
  set_owner_and_mode "$ownership" 0600 new
  sync -- new
  mv -fT -- new "$key"
  restore_labels "$path"
fi
# The signer chooses the names in the certificate; the request only proves that the host has the key.
printf '[req]\ndistinguished_name=dn\n[dn]\n' | openssl req -new -key "$key" -subj /CN=quorate -config /dev/stdin
