# shellcheck shell=sh
# Asking a container runtime that is not in use would start its daemon, or create its folders.

# runtime_is_used NAME
runtime_is_used() {
  case $1 in
    docker) [ -f /run/docker.pid ] ;;
    podman) [ -d /run/libpod ] || [ -d /var/lib/containers/storage ] ;;
    nerdctl) [ -d /var/lib/nerdctl ] ;;
    *) command -v "$1" >/dev/null ;;
  esac
}
