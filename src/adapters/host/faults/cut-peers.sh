#!/bin/sh
# Drops a member's peer traffic, in an nftables table of its own. Every rule needs an element of a set, and the kernel
# removes these after their timeout. Loopback is left alone, since SSH tunnels end there.
#
# Arguments: DATA TABLE SECONDS DIALLED ACCEPTED
#   SECONDS            0 only checks the rules
#   DIALLED, ACCEPTED  words ADDRESS,PORT; an empty address stands for all
# Output: none
# Exit codes: 0 success; 86 it cannot be done here

. ./lib.sh

set -u
table=$2
seconds=$3
dialled=$4
accepted=$5

# print_addresses NAME
print_addresses() {
  case $1 in
    *:*) echo "$1" ;;
    *[!0-9.]*) on_machine 1 getent ahosts "$1" | cut -d ' ' -f 1 | sort -u ;;
    *) echo "$1" ;;
  esac
}

# print_rule CHAIN SIDE ADDRESS PORT
# SIDE is s where the address and the port are a packet's source, and d where they are its destination.
print_rule() {
  case $3 in
    any) match= ;;
    *:*) match="ip6 ${2}addr $3" ;;
    *) match="ip ${2}addr $3" ;;
  esac
  echo "add rule inet $table $1 $match tcp ${2}port $4 tcp ${2}port @ports drop"
}

# print_rules WORDS SIDE_IN SIDE_OUT
print_rules() {
  for word in $1; do
    addresses=any
    # In a network of the member's own, the ports tell enough, and the machine may not know the names.
    if [ -n "${word%,*}" ] && share_namespace net "$member_pid" 1; then addresses=$(print_addresses "${word%,*}"); fi
    [ -n "$addresses" ] || fail_cannot_drill "its machine cannot resolve ${word%,*}"
    echo "add element inet $table ports { ${word##*,} timeout $((seconds + 1))s }"
    for address in $addresses; do
      print_rule incoming "$2" "$address" "${word##*,}"
      print_rule outgoing "$3" "$address" "${word##*,}"
    done
  done
}

print_table() {
  echo "add table inet $table"
  echo "delete table inet $table"
  echo "add table inet $table"
  echo "add set inet $table ports { type inet_service; flags timeout; }"
  echo "add chain inet $table incoming { type filter hook input priority -10; }"
  echo "add chain inet $table outgoing { type filter hook output priority -10; }"
  echo "add rule inet $table incoming iifname lo return"
  echo "add rule inet $table outgoing oifname lo return"
  print_rules "$dialled" s d
  print_rules "$accepted" d s
}

demand_member "$1"
for other_pid in $(print_etcd_pids); do
  if [ "$other_pid" != "$member_pid" ] && share_namespace net "$other_pid" "$member_pid"; then
    fail_cannot_drill "another etcd uses the same network, so their traffic cannot be told apart"
  fi
done
[ "$(id -u)" = 0 ] || fail_cannot_drill "only root can use nftables"
on_machine 1 sh -c 'command -v nft' >/dev/null || fail_cannot_drill "its machine has no nft, of the package nftables"

set -f
rules=$(print_table) || exit
check=
[ "$seconds" != 0 ] || check=--check
printf '%s\n' "$rules" | on_machine "$member_pid" nft $check -f - || fail_cannot_drill "nft does not accept the rules"
