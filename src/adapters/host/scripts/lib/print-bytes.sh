# shellcheck shell=sh
# Reads from a member's data. The service user owns it, so a link is not followed and a pipe is not waited for.

# print_bytes FILE OFFSET LENGTH
print_bytes() {
  dd if="$1" iflag=nofollow,nonblock,skip_bytes,count_bytes bs=1M skip="$2" count="$3" status=none
}
