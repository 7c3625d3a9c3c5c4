#!/bin/sh
# Runs the client of Docker or Podman that the machine of this helper has.
#
# Arguments: PROGRAM VERB CONTAINER
# Output: none
# Exit codes: 0 success; 86 failure

. ./lib.sh

on_machine 1 "$1" "$2" -- "$3" >/dev/null || fail_cannot_drill "root's $1 on that machine does not reach it"
