#!/bin/sh
# Finds out whether something answers at each URL, and which etcd member that is. A member's metrics tell its ID, also
# under authentication. Changes nothing.
#
# Arguments: CA CERTIFICATE KEY [URL PAGE]...
#   The first three are paths, or empty. PAGE is "metrics" or "version".
# Output: a line "INDEX answers [MEMBER_ID]" or "INDEX silent" for each URL that this host can ask; INDEX counts from 0
# Exit codes: 0

ca=$1
certificate=$2
key=$3
shift 3

seconds=3

# request PAGE
request() {
  printf 'GET /%s HTTP/1.0\r\n\r\n' "$1"
}

# print_page URL PAGE
# Prints the answer with its status line. Fails if nothing answers, and succeeds without output if that is not known.
print_page() {
  if command -v curl >/dev/null; then
    curl --silent --include --http1.1 --noproxy '*' --globoff --max-time "$seconds" --proto =http,https --url "$1/$2" \
      ${ca:+--cacert "$ca"} ${certificate:+--cert "$certificate"} ${key:+--key "$key"}
    # These mean: no such name, no connection, no answer in time, and a connection that was closed. The others are
    # about files and certificates, which the client may judge differently.
    case $? in
      6 | 7 | 28 | 35 | 52 | 56) return 1 ;;
    esac
  elif [ "${1%%:*}" = https ] && command -v openssl >/dev/null; then
    [ -r "${certificate:-/}" ] && [ -r "${key:-/}" ] || return 0
    request "$2" | timeout "$seconds" openssl s_client -quiet -connect "${1#*://}" \
      ${certificate:+-cert "$certificate"} ${key:+-key "$key"}
    return 1
  elif [ "${1%%:*}" = http ] && command -v bash >/dev/null; then
    address=${1#*://}
    host=${address%:*}
    host=${host#"["}
    # shellcheck disable=SC2016 # bash expands its own arguments
    exchange='exec 3<>"/dev/tcp/$0/$1" && cat >&3 && cat <&3'
    request "$2" | timeout "$seconds" bash -c "$exchange" "${host%"]"}" "${address##*:}"
    return 1
  fi
}

# ask INDEX URL PAGE
ask() {
  page=$(print_page "$2" "$3" 2>/dev/null)
  status=$?
  if [ -n "$page" ]; then
    echo "$1 answers $(printf '%s\n' "$page" | sed -n 's/^etcd_server_id{server_id="\([0-9a-f]*\)"}.*/\1/p')"
  elif [ "$status" != 0 ]; then
    echo "$1 silent"
  fi
}

index=0
while [ $# -gt 0 ]; do
  ask "$index" "$1" "$2" &
  index=$((index + 1))
  shift 2
done
wait
