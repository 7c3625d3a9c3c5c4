#!/bin/sh
# The first part of an observation. All parts run one after the other in one shell, and none changes anything.
#
# Later parts use `section` and $nonce of this part, $user_groups of system.sh, and $member_pid and $member_open_files
# of lib/describe-process.sh.
#
# Arguments: NONCE
#   NONCE  a new random value, so that the content of a file cannot imitate the beginning of a section
# Output: none
# Exit codes: none; the next part follows

nonce=$1
unset member_pid member_open_files printed_units

# section KEY WORD...
section() {
  echo
  echo "@$nonce $*"
}
