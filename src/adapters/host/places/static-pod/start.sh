#!/bin/sh
# Starts a member's static pod. Waits until kubelet has tried it, but not until it serves.
#
# kubeadm's --initial-cluster is no member list: with it, a member without data may found a cluster of its own. So the
# bootstrap settings replace two flags of the manifest. They stay there, since etcd ignores them once it has data.
#
# Arguments: MANIFEST STOPPED_MANIFEST BOOTSTRAP_FILE
# Output: none
# Exit codes: 0 kubelet has the manifest; 1 there is none, or its flags cannot be set; otherwise that of what failed

set -eu
. ./end-back-off.sh
. ./manifests.sh
. ./restarts.sh

manifest=$1
stopped_manifest=$2
bootstrap_file=$3

# print_joined FILE
# Prints the manifest with each of the two flags and its value in one item of the list.
print_joined() {
  sed -E -e "/^ *- [\"']?--initial-cluster(-state)?[\"']?( +#.*)? *\$/{" \
    -e ':value' -e 'N' -e '/\n *- /!b value' \
    -e "s/^( *- )[\"']?(--[a-z-]+).*\n *- /\1\2=/" -e '}' "$1"
}

# write_bootstrap FILE
write_bootstrap() {
  members=$(sed -n 's/^ETCD_INITIAL_CLUSTER=//p' "$bootstrap_file")
  print_joined "$1" | grep -q "^ *- [\"']\{0,1\}--initial-cluster=" ||
    fail "$manifest has no line with --initial-cluster="
  cp -p -- "$1" "$1.new"
  print_joined "$1" | sed -e "/^ *- [\"']\{0,1\}--initial-cluster-state=/d" \
    -e "s|^\( *- \)[\"']\{0,1\}--initial-cluster=.*|\1--initial-cluster=$members\n\1--initial-cluster-state=existing|" \
    >"$1.new"
  sync -- "$1.new"
  mv -fT -- "$1.new" "$1"
}

[ -f "$manifest" ] || [ -f "$stopped_manifest" ] || fail "there is no $manifest"
prepare_start etcd "$manifest" "$stopped_manifest"
record_first_start etcd
[ -n "$is_parked" ] || exit 0
if [ -f "$bootstrap_file" ]; then
  write_bootstrap "$stopped_manifest"
  rm -- "$bootstrap_file"
fi
unpark_manifest "$manifest" "$stopped_manifest"
end_back_off "${manifest%/*}" "etcd:${manifest##*/}"
