#!/bin/sh
# Finds out which etcd member answers at each URL. Its metrics tell that, also under authentication. Changes nothing.
#
# Arguments: CA CERTIFICATE KEY URL...
#   The first three are paths, or empty.
# Output: a line "URL MEMBER_ID" for each URL that answers
# Exit codes: 0

ca=$1
certificate=$2
key=$3
shift 3

# print_metrics URL
print_metrics() {
  if command -v curl >/dev/null; then
    curl --silent --http1.1 --noproxy '*' --globoff --max-time 3 --proto =http,https --url "$1/metrics" \
      ${ca:+--cacert "$ca"} ${certificate:+--cert "$certificate"} ${key:+--key "$key"}
  else
    printf 'GET /metrics HTTP/1.0\r\n\r\n' | timeout 3 openssl s_client -quiet -connect "${1#*://}" \
      ${certificate:+-cert "$certificate"} ${key:+-key "$key"}
  fi
}

# identify URL
identify() {
  member_id=$(print_metrics "$1" 2>/dev/null | sed -n 's/^etcd_server_id{server_id="\([0-9a-f]*\)"}.*/\1/p')
  [ -z "$member_id" ] || printf '%s %s\n' "$1" "$member_id"
}

for url; do
  identify "$url" &
done
wait
