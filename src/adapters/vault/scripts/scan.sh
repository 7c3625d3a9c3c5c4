#!/bin/sh
# Lists the objects in and below a folder. Errors are a part of the output, since neither find nor stat can pass over a
# file that was just removed.
#
# Arguments: FOLDER
# Output: a line `SIZE MODIFIED ./NAME` for each object, in bytes and seconds, and the complaints of find and stat
# Exit codes: 0 also with complaints, or when FOLDER is absent; otherwise it cannot be entered, or find did not finish

. ./lib/enter-if-present.sh

folder=$1

enter_if_present "$folder"
find . -type f -name "[0-9A-Za-z_]*" -exec stat -c "%s %Y %n" {} + 2>&1
[ "$?" -le 1 ]
