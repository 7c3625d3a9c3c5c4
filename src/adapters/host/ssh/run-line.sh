#!/bin/sh
# Runs the first line of its input as a command, which gets the rest of that input. The line may use $newline.
#
# Arguments: none
# Output: that of the command
# Exit codes: those of the command

newline=$(echo && echo .)
export newline="${newline%.}"
IFS= read -r line && eval "$line"
