# shellcheck shell=sh
# Functions that the scripts for kubeadm's nodes share.

. ../scripts/lib/fail.sh

# demand_root
# To other users, a file in a closed folder looks like one that does not exist.
demand_root() {
  [ "$(id -u)" = 0 ] || fail "commands do not run as root"
}

# run_phase CONFIGURATION PHASE...
run_phase() {
  configuration=$1
  shift
  said=$(kubeadm init phase "$@" --config "$configuration" 2>&1 </dev/null) || fail_phase "$*"
}

# run_phase_with SOURCE TARGET CONFIGURATION PHASE...
# kubeadm has fixed paths. In a mount namespace of its own, it finds the source in place of the target.
run_phase_with() {
  source=$1
  target=$2
  configuration=$3
  shift 3
  # shellcheck disable=SC2016 # the inner shell expands these
  said=$(unshare --mount sh -c 'mount --bind "$1" "$2" && shift 2 && exec "$@"' sh "$source" "$target" \
    kubeadm init phase "$@" --config "$configuration" 2>&1 </dev/null) || fail_phase "$*"
}

# fail_phase PHASE
# The last line becomes the message, and kubeadm ends with a hint about stack traces.
fail_phase() {
  said=$(printf '%s\n' "$said" | grep -v '^To see the stack trace' | tail -n 20)
  printf '%s\n' "$said" >&2
  fail "\`kubeadm init phase $1\` failed: $(printf '%s\n' "$said" | tail -n 1)"
}

# print_with_server URL KUBECONFIG
print_with_server() {
  sed "s|^\( *server: \).*|\1$1|" "$2"
}
