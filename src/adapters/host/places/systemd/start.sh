#!/bin/sh
# Starts a unit, also one that a repair holds, and the units that its last stops have taken down with it.
# Does not wait for any.
#
# Arguments: UNIT DEPENDENTS_FILE
# Output: none
# Exit codes: 0 they are starting; otherwise that of `systemctl start`

. ../../scripts/lib/fail.sh
. ./hold-files.sh
. ./unit-process.sh

unit=$1
dependents_file=$2

needs_reload=false
if remove_hold "$unit"; then needs_reload=true; fi
start_unit "$unit" || exit
for file in "$dependents_file" "$(print_spare_file "$dependents_file")"; do
  [ -f "$file" ] || continue
  # One that its owner has removed since must not keep etcd down.
  while read -r dependent; do
    systemctl start --no-block -- "$dependent" || :
  done <"$file"
  # On a read-only disk the file stays, and the next start starts these units once more.
  rm -f -- "$file" 2>/dev/null || :
done
# Last, so that the clients do not wait for it.
if $needs_reload; then systemctl daemon-reload || :; fi
