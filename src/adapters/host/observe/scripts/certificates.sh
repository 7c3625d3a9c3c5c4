#!/bin/sh
# A part of the observation: the certificates in PEM files. A key in the same file stays on the host.
#
# Arguments: PATH...
# Output: a section "certificates INDEX" for each file
# Exit codes: none; the next part follows

index=0
for path; do
  if [ -f "$path" ]; then
    section certificates "$index"
    sed -n '/-----BEGIN [A-Z0-9 ]*CERTIFICATE-----/,/-----END [A-Z0-9 ]*CERTIFICATE-----/p' -- "$path"
  fi
  index=$((index + 1))
done
