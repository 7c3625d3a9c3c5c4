# shellcheck shell=sh
# A part of shell-loop.sh too, so it has the same limits.

# read_bytes COUNT
# Reads no more bytes than requested, so that the next reader gets the rest. The `head` of BusyBox reads ahead.
if [ "$(printf ab | (head -c 1 && cat))" = ab ]; then
  read_bytes() {
    head -c "$1"
  }
else
  read_bytes() {
    [ "$1" = 0 ] || dd bs=65536 count="$1" iflag=count_bytes,fullblock status=none
  }
fi
