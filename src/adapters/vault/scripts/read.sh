#!/bin/sh
# Prints an object.
#
# Arguments: OBJECT
# Output: its content
# Exit codes: that of cat

exec cat "$1"
