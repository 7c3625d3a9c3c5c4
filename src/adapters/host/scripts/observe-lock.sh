#!/bin/sh
# The part of the observation that shows who holds the cluster's lock (see lock.sh). It changes nothing.
#
# Arguments: STATE
# Output: the section "lock" with the holder as JSON; nothing when the lock is free
# Exit codes: none; the observation goes on

. ./lib/lock-holder.sh

if is_lock_held "$1/lock"; then
  section lock
  print_lock_holder "$1/lock"
fi
