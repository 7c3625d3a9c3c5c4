# shellcheck shell=sh
# The user that a script runs as. The shell loop sets $u once, which saves each script a process.

user_id=${u:?}

is_root() {
  [ "$user_id" = 0 ]
}
