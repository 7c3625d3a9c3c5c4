# shellcheck shell=sh
# Reads from a member's data. The service user owns it, so a link is not followed and a pipe is not waited for.

. ./fail.sh

# print_bytes FILE OFFSET LENGTH
# FILE is in the current directory, or in the one above it.
print_bytes() {
  if dd if=/dev/null iflag=nofollow,nonblock status=none 2>/dev/null; then
    [ "$3" = 0 ] || dd if="$1" iflag=nofollow,nonblock,skip_bytes,count_bytes bs=1M skip="$2" count="$3" status=none
    return
  fi
  # The dd of BusyBox lacks these flags, so the file is checked before it is opened, and again when it is open.
  { [ -f "$1" ] && [ ! -L "$1" ]; } || fail "$1 is no regular file"
  relative_file=./$1
  expected_file=$(realpath "${relative_file%/*}")/${1##*/}
  {
    [ "$(readlink /proc/self/fd/0)" = "$expected_file" ] || fail "$1 was replaced"
    dd iflag=skip_bytes,count_bytes bs=1M skip="$2" count="$3" status=none
  } <"$1"
}
