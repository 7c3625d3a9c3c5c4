#!/bin/sh
# Prints the certificates in files, and in the files beside them and beside their links' targets. Keys stay on the host.
#
# Arguments: PATH...
# Output: for each file its path, real path, SHA-256, number of keys and certificates, each with a NUL after it
# Exit codes: 0

# print_file PATH
print_file() {
  [ -f "$1" ] || return 0
  [ "$(stat -L -c %s -- "$1")" -le 1048576 ] || return 0
  grep -qE -e '-----BEGIN .*(CERTIFICATE|PRIVATE KEY)-----' -- "$1" || return 0
  digest=$(sha256sum <"$1")
  printf '%s\000' "$1" "$(readlink -f -- "$1")" "${digest%% *}" "$(grep -c -e '-----BEGIN .*PRIVATE KEY' -- "$1")"
  # Any marker ends a block, so that a key after a truncated certificate is not printed.
  tr -d '\r\000' <"$1" | sed -n '/^-----BEGIN CERTIFICATE-----[[:space:]]*$/,/-----/p'
  printf '\000'
}

for path; do
  print_file "$path"
done

for path; do
  dirname -- "$path"
  if real=$(readlink -f -- "$path"); then dirname -- "$real"; fi
done | sort -u | while IFS= read -r directory; do
  for file in "${directory%/}"/*; do
    # The system's trust store has hundreds of links to public roots.
    if [ "$directory" = /etc/ssl/certs ] && [ -L "$file" ]; then continue; fi
    print_file "$file"
  done
done
