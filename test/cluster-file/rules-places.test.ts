import { expect, test } from "vitest";
import { problemsOf, read, three, reported } from "./reading.ts";

const problemsIn = (text: string): string[] => reported(problemsOf(text));
const dial = "write an IP address or a host name that the other members can reach";
const notAName = "is not a host name: letters, digits and inner dashes, with dots between";
const rest = "  b: 10.0.0.2\n  c: 10.0.0.3\n";

test.each([
  ["an underscore", "host_1", notAName, dial],
  ["a space", "host 1", notAName, dial],
  ["a trailing dot", "host.example.", notAName, dial],
  ["an empty label", "host..example", notAName, dial],
  ["a long label", "h".repeat(64), notAName, dial],
  [
    "a number over 255",
    "10.0.0.300",
    "is neither an IPv4 address nor a host name",
    "an IPv4 address has four numbers from 0 to 255",
  ],
  ["a URL", "https://h:2379", "is a URL", "write the host alone; the port has a field of its own"],
  ["a port", "10.0.0.1:2379", "has a port", "write the host alone; the port has a field of its own"],
  ["malformed IPv6", "fd00::1::2", "is not an IPv6 address", dial],
  [
    "a zone",
    "fe80::1%eth0",
    "has a zone, which neither URLs nor certificates can carry",
    "use a global or unique local address",
  ],
  [
    "link-local",
    "fe80::1",
    "is a link-local address, which needs a zone that URLs cannot carry",
    "write the address that the other members dial",
  ],
  ["brackets around IPv4", "[10.0.0.1]", "brackets belong around an IPv6 address only", dial],
  [
    "an IPv4-mapped IPv6 address",
    "::ffff:10.0.0.1",
    "is an IPv4 address inside an IPv6 one: certificates name one and peers see the other",
    "write the IPv4 address itself",
  ],
  [
    "the unspecified IPv4 address",
    "0.0.0.0",
    "stands for every address of a machine, not for one",
    "write the address that the other members dial",
  ],
  [
    "the unspecified IPv6 address",
    "::",
    "stands for every address of a machine, not for one",
    "write the address that the other members dial",
  ],
  [
    "broadcast",
    "255.255.255.255",
    "is not the address of a single host",
    "write the address that the other members dial",
  ],
  ["multicast", "224.0.0.1", "is not the address of a single host", "write the address that the other members dial"],
  ["IPv6 multicast", "ff02::1", "is not the address of a single host", "write the address that the other members dial"],
  [
    "a reserved address",
    "240.0.0.1",
    "is not the address of a single host",
    "write the address that the other members dial",
  ],
  [
    "loopback",
    "127.0.0.1",
    "is loopback: no other machine can dial it",
    "write the host's own address, or `hosts: local` for a cluster on this machine",
  ],
  [
    "IPv6 loopback",
    "::1",
    "is loopback: no other machine can dial it",
    "write the host's own address, or `hosts: local` for a cluster on this machine",
  ],
  [
    "localhost",
    "localhost",
    "is loopback: no other machine can dial it",
    "write the host's own address, or `hosts: local` for a cluster on this machine",
  ],
])("refuses a member's address: %s", (_, address, why, next) => {
  const reported = problemsIn(three("", `  a: '${address}'\n${rest}`));
  const found = JSON.stringify(address);
  expect(reported).toEqual([`E_SPEC_ADDRESS 3:6 members.a.address | ${found} ${why} | found ${found} | ${next}`]);
});

test("refuses invalid additional names for certificates", () => {
  expect(problemsIn(three("tls: {sans: ['*.etcd.example', 192.0.2.1, 'bad name', '*.10.0.0.1']}\n"))).toEqual([
    `E_SPEC_ADDRESS 2:43 tls.sans[2] | "bad name" ${notAName} | found "bad name" | ${dial}`,
    `E_SPEC_ADDRESS 2:55 tls.sans[3] | "*.10.0.0.1" is a wildcard for an IP address | found "*.10.0.0.1" | ${dial}`,
  ]);
});

const member = (fields: string): string => three("", `  a: {address: 10.0.0.1, ${fields}}\n${rest}`);

test.each([
  ["0", "0 is not a TCP port", "choose a free port from 1024 to 65535"],
  ["-1", "-1 is not a TCP port", "choose a free port from 1024 to 65535"],
  ["65536", "65536 is not a TCP port", "choose a free port from 1024 to 65535"],
  ["443", "port 443 needs root, and etcd does not run as root", "choose a port from 1024 up, such as 2379"],
])("refuses port %s", (port, message, next) => {
  expect(problemsIn(member(`client: {port: ${port}}`))).toEqual([
    `E_SPEC_PORT 3:41 members.a.client.port | ${message} | found ${port} | ${next}`,
  ]);
});

test("accepts an SSH port below 1024, but not port 0", () => {
  expect(problemsIn(three("ssh: {port: 22}\n"))).toEqual([]);
  expect(problemsIn(three("ssh: {port: 0}\n"))).toEqual([
    "E_SPEC_PORT 2:13 ssh.port | 0 is not a TCP port | found 0 | choose a free port from 1024 to 65535",
  ]);
});

test("refuses one port for both clients and peers", () => {
  expect(problemsIn(member("client: {port: 2380}"))).toEqual([
    "E_SPEC_PORT 3:6 members.a.peer.port | a uses port 2380 for clients and for peers | found 2380 | choose another port for one of them",
  ]);
});

test("accepts one port on two addresses of a host", () => {
  expect(
    problemsIn(member("client: {address: 10.9.0.1, port: 2380, listen: [10.9.0.1]}, peer: {address: 10.0.0.1}")),
  ).toEqual([]);
});

test.each([
  [
    "the client port",
    "http://0.0.0.0:2379",
    "a uses port 2379 for clients and for metrics | found 2379 | choose another port for one of them",
  ],
  ["no port", "http://10.0.0.1", "is not a URL with a port"],
  ["a host name", "http://host.example:2381", "has a host name where etcd wants an IP address"],
])("checks a metrics listener with %s", (_, url, expected) => {
  expect(problemsIn(member(`metrics: ["${url}"]`)).join("\n")).toContain(expected);
});

test("accepts a metrics listener without TLS beside clients with TLS", () => {
  expect(problemsIn(member('metrics: ["http://10.0.0.1:2381"]'))).toEqual([]);
});

test("refuses two local members on one port", () => {
  const text = three("hosts: local\n", "  a: {client: {port: 4000}}\n  b: {peer: {port: 4000}}\n  c:\n");
  expect(problemsIn(text)).toEqual([
    "E_SPEC_PORT 5:20 members.b.peer.port | a (client) and b (peer) both listen on port 4000 | found 4000 | choose another port for one of them",
  ]);
});

test.each([
  [
    "a host name",
    "https://host.example:2379",
    "has a host name where etcd wants an IP address to bind",
    "write the IP address, or 0.0.0.0 for all of the host's",
  ],
  [
    "a bare host name",
    "host.example",
    "has a host name where etcd wants an IP address to bind",
    "write the IP address, or 0.0.0.0 for all of the host's",
  ],
  [
    "http while TLS is on",
    "http://10.0.0.1:2379",
    "is plain http: etcd would ignore the certificates there",
    "write https://10.0.0.1:2379, or `tls: off`",
  ],
  [
    "another port",
    "https://10.0.0.1:4000",
    "has another port than the endpoint's, 2379",
    "write port 2379, or set `port`",
  ],
  ["no port", "https://10.0.0.1", "has another port than the endpoint's, 2379", "write port 2379, or set `port`"],
  [
    "a path",
    "https://10.0.0.1:2379/v3",
    "has a path, which etcd does not take",
    "write scheme, IP address and port, for example https://10.64.3.7:2379",
  ],
  [
    "a socket",
    "unix://etcd.sock",
    "is a socket; members are reached over the network",
    "write scheme, IP address and port, for example https://10.64.3.7:2379",
  ],
])("refuses a listen URL with %s", (_, url, why, next) => {
  expect(problemsIn(member(`client: {listen: ['${url}']}`))).toEqual([
    `E_SPEC_URL 3:44 members.a.client.listen[0] | "${url}" ${why} | found "${url}" | ${next}`,
  ]);
});

test("refuses an https listen URL with `tls: off`", () => {
  const text = three("tls: off\n", `  a: {address: 10.0.0.1, client: {listen: ['https://10.0.0.1:2379']}}\n${rest}`);
  expect(problemsIn(text)).toEqual([
    'E_SPEC_URL 4:44 members.a.client.listen[0] | "https://10.0.0.1:2379" asks for TLS, which `tls: off` turns off | found "https://10.0.0.1:2379" | write http://10.0.0.1:2379, or remove `tls: off`',
  ]);
});

test("refuses an empty list of listen addresses", () => {
  expect(problemsIn(member("peer: {listen: []}"))).toEqual([
    'E_SPEC_URL 3:41 members.a.peer.listen | "[]" no listen address given | found "[]" | write scheme, IP address and port, for example https://10.64.3.7:2379',
  ]);
});

const own = "write an absolute path of a directory that nothing else uses";
const inside = "name a directory inside it that is for etcd alone";

test.each([
  [
    "data",
    "etcd",
    "is relative: hosts have no current directory",
    "write the absolute path, for example /var/lib/etcd",
  ],
  ["data", "~/etcd", "is relative to a home directory, which depends on the user", "write the absolute path"],
  ["data", "/", "is a directory of the operating system", inside],
  ["data", "/var/lib/", "is a directory of the operating system", inside],
  ["binaries", "/opt", "is a directory of the operating system", inside],
  ["certificates", "/etc/kubernetes", "is a directory of the operating system", inside],
  ["data", "/home/alice", "is a user's home", inside],
  ["data", "/root", "is a directory of the operating system", inside],
  ["wal", "/data/../wal", "is not plain: it has `.`, `..` or `//` in it", "write /wal"],
  ["state", "/srv//x", "is not plain: it has `.`, `..` or `//` in it", "write /srv/x"],
  ["data", "/srv/my etcd", "has a character with a special meaning in units or shells", own],
  ["data", "/srv/%i", "has a character with a special meaning in units or shells", own],
])("paths.%s cannot be %s", (key, path, why, next) => {
  expect(problemsIn(three(`paths:\n  ${key}: '${path}'\n`))).toEqual([
    `E_SPEC_PATH 3:${key.length + 5} paths.${key} | "${path}" ${why} | found "${path}" | ${next}`,
  ]);
});

test.each([
  [
    "wal inside data",
    "wal: /var/lib/etcd/wal",
    "3:8 paths.wal | paths.data (/var/lib/etcd) holds paths.wal (/var/lib/etcd/wal)",
    "/var/lib/etcd/wal",
  ],
  [
    "wal as the parent of data",
    "data: /srv/wal/etcd\n  wal: /srv/wal",
    "4:8 paths.wal | paths.data (/srv/wal/etcd) is inside paths.wal (/srv/wal)",
    "/srv/wal",
  ],
  [
    "one folder for wal and data",
    "wal: /var/lib/etcd",
    "3:8 paths.wal | paths.data (/var/lib/etcd) is the same as paths.wal (/var/lib/etcd)",
    "/var/lib/etcd",
  ],
  [
    "data inside quorate's state folder",
    "data: /var/lib/quorate/demo/data",
    "3:9 paths.data | paths.data (/var/lib/quorate/demo/data) is inside paths.state (/var/lib/quorate/demo)",
    "/var/lib/quorate/demo/data",
  ],
])("refuses %s", (_, lines, message, found) => {
  expect(problemsIn(three(`paths:\n  ${lines}\n`))).toEqual([
    `E_SPEC_PATH ${message} | found "${found}" | give each a directory of its own`,
  ]);
});

test("reports a member's own path with its line", () => {
  expect(problemsIn(member("paths: {data: /tmp}"))).toEqual([
    `E_SPEC_PATH 3:40 members.a.paths.data | "/tmp" is a directory of the operating system | found "/tmp" | ${inside}`,
  ]);
});

test("refuses a unit file whose name differs from the unit's", () => {
  const unit = "paths: {unit: /etc/systemd/system/my.service}\n";
  expect(problemsIn(three(unit))).toEqual([]);
  expect(problemsIn(three(`${unit}service: {unit: other}\n`))).toEqual([
    'E_SPEC_PATH 2:15 paths.unit | the unit file is not called other.service, as service.unit says | found "/etc/systemd/system/my.service" | write the path of a .service file',
  ]);
  expect(problemsIn(three("paths: {unit: /etc/systemd/system/my}\n"))).toEqual([
    'E_SPEC_PATH 2:15 paths.unit | the unit file is not called my.service | found "/etc/systemd/system/my" | write the path of a .service file',
  ]);
});

test("refuses two folders for the write-ahead log", () => {
  expect(problemsIn(three("paths: {wal: /a/wal, wal-dir: /b/wal}\n"))).toEqual([
    'E_SPEC_PATH 2:31 paths.wal-dir | two directories are given for the write-ahead log | found "/b/wal" | leave one of them out',
  ]);
});

test("refuses a folder of the operating system as `state`", () => {
  expect(problemsIn(three("state: /var/lib\n"))).toEqual([
    'E_SPEC_PATH 2:8 state | "/var/lib" is a directory of the operating system | found "/var/lib" | name a directory of its own',
  ]);
});

test("accepts the tutorial's folders, but one inside /root only when etcd runs as root", () => {
  const places = "paths: {data: /var/lib/etcd, certificates: /etc/etcd/ssl, binaries: /root/local/bin}\n";
  const { paths } = read(three(`${places}service: {user: root}\n`)).members[0] ?? {};
  expect(problemsIn(three(places))).toEqual([
    'E_SPEC_PATH 2:69 paths.binaries | "/root/local/bin" is inside /root, which only root may enter, and etcd runs as etcd | found "/root/local/bin" | name another directory, or let etcd run as root with `service: { user: root }`',
  ]);
  expect(paths).toMatchObject({ data: "/var/lib/etcd", certificates: "/etc/etcd/ssl", binaries: "/root/local/bin" });
});

test("accepts special characters in the folders of local members", () => {
  const { paths } =
    read("name: demo\nhosts: local\nmembers: {a: , b: , c: }\n", { file: "/home/op/R & D/cluster.yaml" }).members[1] ??
    {};
  expect(paths?.data).toBe("/home/op/R & D/.quorate/demo/members/b/data");
});
