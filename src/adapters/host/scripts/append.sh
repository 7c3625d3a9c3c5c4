#!/bin/sh
# Appends a text to a file. If a killed writer left an unfinished line, it is ended first, so that the text starts on
# its own line.
#
# Arguments: PATH TEXT
# Output: none
# Exit codes: 0 it is on the disk; 84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/enter-folder.sh

path=$1
text=$2

follow_to_file "$path"
if [ -s "$entered_file" ] && [ -n "$(tail -c 1 -- "$entered_file")" ]; then echo >>"$entered_file"; fi
# When the disk is full, cat reports that; the shell's own printf may only report "I/O error".
printf %s "$text" | cat >>"$entered_file"
sync -- "$entered_file"
