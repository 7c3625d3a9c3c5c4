# shellcheck shell=sh
# Identifies the content of a directory of etcd, such as `snap` or `wal`.

# print_content_digests
# Prints the SHA-256 and the name of each of etcd's files below the current directory, sorted.
# Fails if one is unreadable.
print_content_digests() {
  content_digests=$(find . \( -name lost+found -o -name .quorate -o -name 'member.aside-*' \) -prune -o \
    -type f -exec sha256sum -- {} +) || return
  printf '%s\n' "$content_digests" | LC_ALL=C sort
}
