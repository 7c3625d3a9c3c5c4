#!/bin/sh
# Copies the files of a stopped member into TARGET/.quorate, where they count as no data. The copy is synced, and
# compared with the source by content. What an interrupted copy has left is replaced.
#
# Arguments: SOURCE TARGET
# Output: none
# Exit codes: 0 the copy is whole; 1 it differs; 82 TARGET has files, or etcd runs; 84 untrusted link;
#   85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh
. ./lib/data-entries.sh
. ./lib/content-digest.sh

source_folder=$1
target=$2

demand_unused "$source_folder/db"
create_and_enter_folder "$target"
if has_data_entries; then fail_in_the_way "$target is not empty"; fi
rm -rf -- ./.quorate
create_and_enter_own_folder "$target/.quorate"
exec 9<.

enter_folder "$source_folder"
# Unlike -a, -p leaves out the SELinux labels, which belong to the old place.
find_data_entries -print | while IFS= read -r entry; do
  cp -RPp -- "$entry" /proc/self/fd/9/ || exit
done
expected=$(print_content_digests)

cd -P /proc/self/fd/9
find . \( -type f -o -type d \) -exec sync -- {} +
sync -- .. ../.. ../../..
found=$(print_content_digests)
[ "$found" = "$expected" ] || fail "the copy in $target differs from $source_folder"
