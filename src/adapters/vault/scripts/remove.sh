#!/bin/sh
# Removes a file, and its folder if that is empty then.
#
# Arguments: FILE
# Output: none
# Exit codes: 0 the file is gone; otherwise that of rm

file=$1

rm -f "$file" || exit
rmdir "$(dirname "$file")" 2>/dev/null || true
