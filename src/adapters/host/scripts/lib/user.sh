# shellcheck shell=sh
# The user that a script runs as. The shell loop sets $user_id once, which saves each script a process.

: "${user_id:?}"

is_root() {
  [ "$user_id" = 0 ]
}
