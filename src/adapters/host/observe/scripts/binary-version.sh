#!/bin/sh
# A part of the observation: the version of a binary of etcd. It runs as the user that its unit names and not as root,
# since that user may be able to replace it. It gets no variable, so it reads no configuration and opens no data.
#
# Arguments: USER PATH
# Output: the section version
# Exit codes: none; the next part follows

section version
# The chroot of BusyBox has no --userspec, and that of early uutils needs a group.
if chroot --userspec="$1" / true 2>/dev/null; then
  timeout -s KILL 10 chroot --userspec="$1" / env -i "$2" --version
else
  timeout -s KILL 10 setpriv --reuid="$1" --regid="$(id -g -- "$1")" --init-groups env -i "$2" --version
fi </dev/null 2>/dev/null | head -c 1024
