import { describe, expect, it } from "vitest";
import { addressesOf, ipv6Text, listenersOf } from "../../src/adapters/host/observe/observe-network.ts";

const trie = `==> /proc/net/fib_trie <==
Main:
  +-- 0.0.0.0/0 3 0 5
     |-- 0.0.0.0
        /0 universe UNICAST
     +-- 10.64.3.0/24 2 0 2
        +-- 10.64.3.0/28 2 0 2
           |-- 10.64.3.0
              /24 link UNICAST
           |-- 10.64.3.7
              /32 host LOCAL
        |-- 10.64.3.255
           /32 link BROADCAST
     +-- 127.0.0.0/8 2 0 2
        +-- 127.0.0.0/31 1 0 0
           |-- 127.0.0.0
              /8 host LOCAL
           |-- 127.0.0.1
              /32 host LOCAL
        |-- 127.255.255.255
           /32 link BROADCAST

==> /proc/net/if_inet6 <==
00000000000000000000000000000001 01 80 10 80       lo
fd000000000000000000000000000007 02 40 00 80    eth0
`;

it("finds the addresses of a host, without network and broadcast addresses", () => {
  expect(addressesOf(trie)).toEqual(["10.64.3.7", "127.0.0.1", "::1", "fd00::7"]);
});

describe("ipv6Text", () => {
  it.each([
    ["00000000000000000000000000000000", "::"],
    ["00000000000000000000000000000001", "::1"],
    ["fd000000000000000000000000000000", "fd00::"],
    ["20010db8000000010000000000000001", "2001:db8:0:1::1"],
    ["20010db8000000000001000000000001", "2001:db8::1:0:0:1"],
    ["20010db8000100010001000100010001", "2001:db8:1:1:1:1:1:1"],
    ["00000000000000000000ffff0a400307", "10.64.3.7"],
  ])("converts %s to %s", (hex, text) => {
    expect(ipv6Text(hex)).toBe(text);
  });
});

describe("listenersOf", () => {
  const tail = "00000000:00000000 00:00000000 00000000     0        0 4242 1 0 100 0 0 10 0";
  it.each([
    "0703400A:094B 00000000:0000",
    "000000FD000000000000000007000000:094B 00000000000000000000000000000000:0000",
  ])("finds the listener %s", (sockets) => {
    expect(listenersOf([`   1: ${sockets} 0A ${tail}`])).toEqual([{ port: 2379, inode: "4242" }]);
  });

  it("ignores connections and invalid lines", () => {
    expect(listenersOf([`   1: 0703400A:094B 0703400A:FFFF 01 ${tail}`, "", "sl local_address", "==> x <=="])).toEqual(
      [],
    );
  });
});
