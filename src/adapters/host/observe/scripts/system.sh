#!/bin/sh
# A part of the observation: the machine, its addresses and mounts, and etcd's user. Sets $user_groups.
#
# Arguments: USER GROUP
# Output: the sections system, net and mounts
# Exit codes: none; the next part follows

. ../../scripts/lib/user.sh

user=$1
group=$2

section system
machine_id=
boot_id=
{ read -r machine_id </etc/machine-id; } 2>/dev/null
{ read -r boot_id </proc/sys/kernel/random/boot_id; } 2>/dev/null
read -r _ memory_kib _ </proc/meminfo
echo "arch $(uname -m)"
echo "machine $machine_id"
echo "boot $boot_id"
echo "uid $user_id"
echo "memory $memory_kib"
if command -v openssl >/dev/null 2>&1; then echo openssl yes; fi
user_namespaces=
{ read -r user_namespaces </proc/sys/user/max_user_namespaces; } 2>/dev/null
[ "$user_namespaces" != 0 ] || echo user-namespaces no

. ../../scripts/observe-input-log.sh

# With a group that has no name, `id` fails after it has printed the others.
user_groups=$(id -Gn -- "$user" 2>/dev/null)
[ -z "$user_groups" ] || echo user yes
user_groups=" $user_groups $group "

# The name of systemd's library contains the version. systemctl is the fallback, since it costs a process.
if [ -d /run/systemd/system ]; then
  systemd_version=
  for library in /usr/lib/systemd/libsystemd-shared-*.so /usr/lib/*/systemd/libsystemd-shared-*.so \
    /lib/systemd/libsystemd-shared-*.so; do
    if [ -e "$library" ]; then systemd_version=${library##*-shared-}; fi
  done
  echo "systemd ${systemd_version:-$(systemctl --version)}"
fi

# One process prints both sections: it reads the line between them from a here-document.
section net
head -q -c 1048576 /proc/net/fib_trie /proc/net/if_inet6 /proc/self/fd/3 /proc/self/mountinfo 2>/dev/null 3<<END

@${nonce:?} mounts
END
