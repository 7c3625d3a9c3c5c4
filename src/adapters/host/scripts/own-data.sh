#!/bin/sh
# As root, gives a directory and etcd's entries in it to a user. It follows no link in the directory, and changes no
# mode. The directory itself is the last, so that a run which was cut short is repeated.
#
# Arguments: DIRECTORY USER[:GROUP] DATA_ENTRIES
#   DIRECTORY     is created if it is missing
#   DATA_ENTRIES  as in lib/data-entries.sh
# Output: none
# Exit codes: 0 success; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh
. ./lib/data-entries.sh

directory=$1
user=$2
data_entries=$3

create_and_enter_folder "$directory"
find_data_entries -exec chown -hR -- "$user" {} +
chown -- "$user" .
