#!/bin/sh
# Fails where own-data.sh would: root must be able to change each file, and to give one away. Changes no owner of data.
#
# Arguments: as for own-data.sh
# Output: none
# Exit codes: 0 it would work; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh
. ./lib/data-entries.sh

directory=$1
user=$2
data_entries=$3

# A name that counts as no data, should this script be killed.
probe=member.aside-owner-$$

# demand_changeable ENTRY
# Gives each file to its present owner, since BusyBox's `test -w` is always true for root.
demand_changeable() {
  find "$1" | while read -r file; do
    owner=$(stat -c %u -- "$file" 2>/dev/null) || continue
    chown -h -- "$owner" "$file" 2>/dev/null || fail "not even root may change ${PWD%/}/${file#./}"
  done
}

[ -d "$directory" ] || exit 0
enter_folder "$directory"
find_data_entries -print | while read -r entry; do demand_changeable "$entry"; done
mkdir -- "./$probe"
trap 'rmdir -- "./$probe"' EXIT
chown -h -- "$user" "./$probe"
