# shellcheck shell=sh
# Functions that stop and start static pods by moving their manifests. kubelet reads every file in its folder, so a
# stopped manifest lies in a folder beside it.

. ./end-pods.sh
. ./pods.sh

# park_manifest MANIFEST STOPPED_MANIFEST
park_manifest() {
  [ -f "$1" ] || return 0
  mkdir -p -- "${2%/*}"
  mv -fT -- "$1" "$2"
  sync -- "${1%/*}" "${2%/*}"
}

# prepare_start PROGRAM MANIFEST STOPPED_MANIFEST
# Sets $is_parked when the stopped manifest is to be put in place. A pod that keeps failing is stopped for that.
# shellcheck disable=SC2034 # the caller reads is_parked
prepare_start() {
  is_parked=
  find_pod_state "$1" "$2" "$3"
  if [ -f "$2" ] && [ "$pod_state" != failed ]; then
    # kubeadm has written the manifest anew since it was stopped.
    forget_parked "$3"
    return 0
  fi
  park_manifest "$2" "$3"
  [ -f "$3" ] || return 0
  end_pods 10 "${3%/*}" "$1:${3##*/}"
  is_parked=1
}

# unpark_manifest MANIFEST STOPPED_MANIFEST
unpark_manifest() {
  mv -fT -- "$2" "$1"
  sync -- "${1%/*}"
  forget_parked "$2"
}

# forget_parked STOPPED_MANIFEST
forget_parked() {
  rm -f -- "$1" "$1.new"
  rmdir -- "${1%/*}" 2>/dev/null || :
}
