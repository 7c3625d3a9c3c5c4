#!/bin/sh
# Starts a unit, and the units that its last stops have taken down with it. Does not wait for any.
#
# Arguments: UNIT DEPENDENTS_FILE
# Output: none
# Exit codes: 0 they are starting; otherwise that of `systemctl start`

. ../../scripts/lib/fail.sh
. ./unit-process.sh

unit=$1
dependents_file=$2

start_unit "$unit" || exit
[ -f "$dependents_file" ] || exit 0
# One that its owner has removed since must not keep etcd down.
while read -r dependent; do
  systemctl start --no-block -- "$dependent" || :
done <"$dependents_file"
rm -f -- "$dependents_file"
