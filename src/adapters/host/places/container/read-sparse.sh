#!/bin/sh
# Prints a part of a file in a member's data, or only its head if all the rest is zeros.
#
# Arguments: PATH OFFSET LENGTH HEAD_LENGTH
# Output: LENGTH bytes, or those up to the end of the file; with the exit code 3, HEAD_LENGTH bytes
# Exit codes: 0 success; 3 zeros follow up to LENGTH; 84 untrusted link; 85 no permission; otherwise that of what failed

. ../../scripts/lib/enter-folder.sh
. ../../scripts/lib/print-bytes.sh

path=$1
offset=$2
length=$3
head_length=$4

print_rest() {
  print_bytes "${path##*/}" "$((offset + head_length))" "$((length - head_length))"
}

enter_parent "$path"
if [ "$(print_bytes "${path##*/}" "$((offset + length - 1))" 1 | wc -c)" -ne 1 ]; then
  print_bytes "${path##*/}" "$offset" "$length"
  exit
fi

# The head comes first, so that a log which grows meanwhile does not look torn.
print_bytes "${path##*/}" "$offset" "$head_length" || exit 1
# The word is missing after a failed read, which must not count as zeros.
[ "$({ print_rest && printf end; } | tr -d '\000' | tr '\n' . | head -c 4)" != end ] || exit 3
print_rest || exit 1
