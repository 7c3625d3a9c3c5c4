# shellcheck shell=sh
# Functions that print a message on standard error and end the script. Their exit codes are `scriptStatus` in
# commands/command.ts, by which quorate recognizes a failure without parsing text.

# fail MESSAGE [EXIT_CODE]
fail() {
  printf '%s\n' "$1" >&2
  exit "${2:-1}"
}

# fail_digest_mismatch DIGEST_RECEIVED
fail_digest_mismatch() {
  fail "received $1" 81
}

# fail_in_the_way MESSAGE
fail_in_the_way() {
  fail "$1" 82
}

# fail_missing_program MESSAGE
fail_missing_program() {
  fail "$1" 83
}

# fail_untrusted_link PATH
fail_untrusted_link() {
  fail "$1 is a link that a user other than root could have created" 84
}

# fail_cannot_drill MESSAGE
fail_cannot_drill() {
  fail "$1" 86
}

# fail_in_folder FOLDER
# For a folder that could not be entered or changed. Prints its owner when permissions are the reason.
fail_in_folder() {
  if [ -d "$1" ] && ! { [ -w "$1" ] && [ -x "$1" ]; }; then
    fail "$1 belongs to the user ID $(stat -c '%u, with mode %a' -- "$1")" 85
  fi
  exit 1
}
