# shellcheck shell=sh
# A part of shell-loop.sh, so it has the same limits.

. ./read-bytes.sh

# read_blocks
# Prints the content of a payload in blocks: each is `plain BYTES\n` or `gzip BYTES\n` and so many bytes, and `end\n`
# follows the last. After a block that fails, the rest is read and not printed. Fails unless all was printed.
read_blocks() {
  blocks_status=0
  while read -r block_form block_bytes; do
    case $block_form:$blocks_status in
      end:*) return "$blocks_status" ;;
      plain:0) read_bytes "$block_bytes" || blocks_status=1 ;;
      gzip:0) read_bytes "$block_bytes" | inflate_block || blocks_status=1 ;;
      *) read_bytes "$block_bytes" >/dev/null ;;
    esac
  done
  return 1
}

# What gzip leaves unread is discarded, so that the next block is found.
inflate_block() {
  gzip -d && return
  cat >/dev/null
  return 1
}

# skip_payload BYTES
# BYTES is a number or "blocks".
skip_payload() {
  if [ "$1" = blocks ]; then
    read_blocks >/dev/null 2>&1
  else
    read_bytes "$1" >/dev/null
  fi
}
