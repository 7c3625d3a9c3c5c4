# shellcheck shell=sh
# Asks a node's API server as kubelet's probe does: without a login, and without checking its certificate.

readyz_seconds=3

prober=
if command -v curl >/dev/null 2>&1; then
  prober=curl
elif command -v openssl >/dev/null 2>&1; then
  prober=openssl
fi

# print_readyz MANIFEST
# Prints the answer with its status line.
print_readyz() {
  endpoint=$(sed -n "s/^.*kube-apiserver.advertise-address.endpoint: *[\"']*\([^\"' ]*\).*/\1/p" "$1") || :
  print_readyz_at "${endpoint:-127.0.0.1:6443}"
}

# print_readyz_at ADDRESS:PORT
print_readyz_at() {
  if [ "$prober" = curl ]; then
    curl --silent --insecure --include --http1.1 --noproxy '*' --globoff --max-time "$readyz_seconds" \
      "https://$1/readyz"
  else
    printf 'GET /readyz HTTP/1.0\r\n\r\n' | timeout "$readyz_seconds" openssl s_client -quiet -connect "$1"
  fi | head -c 16384
}
