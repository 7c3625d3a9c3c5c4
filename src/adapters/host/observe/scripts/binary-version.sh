#!/bin/sh
# A part of the observation: the version of a binary of etcd. It runs as the user that its unit names and not as root,
# since that user may be able to replace it. It gets no variable, so it reads no configuration and opens no data.
#
# Arguments: USER PATH
# Output: the section version
# Exit codes: none; the next part follows

section version
timeout -s KILL 10 chroot --userspec="$1" / env -i "$2" --version </dev/null 2>/dev/null | head -c 1024
