#!/bin/sh
# Writes an object under a temporary name. publish.sh gives it its name.
#
# Arguments: TEMPORARY FOLDER
# Input: the content
# Output: none
# Exit codes: 0 the input has ended; otherwise that of what failed

temporary=$1
folder=$2

mkdir -p "$folder" && cat >"$temporary"
