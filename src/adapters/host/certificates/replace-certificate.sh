#!/bin/sh
# Replaces the first certificate in a file, and keeps the old file. A chain or a key in it stays, as do owner and mode.
#
# Arguments: PATH KEPT SHA256 CERTIFICATE
#   KEPT    the path of the copy, beside PATH; a file that is there stays
#   SHA256  of PATH as it was read
# Output: none
# Exit codes: 0 it is in place; 1 the file has changed; 84 untrusted link; 85 no permission;
#   otherwise that of what failed

set -eu
. ../scripts/lib/private-folder.sh

path=$1
kept=$2
digest=$3
certificate=$4
opened=/proc/self/fd/3

# Succeeds when the file itself is a mount point, here or for etcd or an API server. That would not see a rename.
is_mounted() {
  for process in /proc/self /proc/[0-9]*; do
    { read -r name <"$process/comm"; } 2>/dev/null || continue
    case $process:$name in
      /proc/self:* | *:etcd | *:kube-apiserver) ;;
      *) continue ;;
    esac
    while read -r _ _ _ root mount_point _; do
      [ "$root" != / ] || continue
      # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
      if [ "$process/root$(printf %b "$mount_point")" -ef "$opened" ]; then return 0; fi
    done <"$process/mountinfo" || continue
  done
  return 1
}

# splice FILE
# Prints FILE with the new certificate in place of its first.
splice() {
  first=$(sed -n '/^-----BEGIN CERTIFICATE-----/{=;q;}' "$1")
  last=$(sed -n "$first"',${/^-----END CERTIFICATE-----/{=;q;};}' "$1")
  head -n "$((first - 1))" "$1"
  printf '%s\n' "$certificate"
  tail -n "+$((last + 1))" "$1"
}

enter_private_folder_beside "$path"
# The directory's owner could put a link in the file's place, so it is opened once.
exec 3<"../${path##*/}"
[ "$(readlink "$opened")" = "$path" ] || fail_untrusted_link "$path"
cp -pL "$opened" old
splice old >content
present=$(sha256sum <old)
[ "$present" != "$(sha256sum <content)" ] || exit 0
[ "$present" = "$digest  -" ] || fail "it has changed since it was read"

cp -p old new
cat content >new
if selinuxenabled 2>/dev/null; then chcon --reference="$path" old new || :; fi
sync old new
[ -e "../${kept##*/}" ] || publish old "$kept"
sync ..

if is_mounted; then
  # The file is never empty in between.
  cat new 1<>"$opened"
  truncate -s "$(wc -c <new)" "$opened"
  sync "$opened"
else
  publish new "$path"
  sync ..
fi
