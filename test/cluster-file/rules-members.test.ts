import { expect, test } from "vitest";
import { problemsOf, read, three, reported, warningsOf } from "./reading.ts";

const problemsIn = (text: string): string[] => reported(problemsOf(text));
const names = "choose a name of letters, digits, dots and dashes";
const ips = (count: number): string =>
  Array.from({ length: count }, (_, index) => `  m${index}: 10.0.0.${index + 1}\n`).join("");

test.each([
  ["two dots", "a..b", "the cluster's name names directories too and cannot hold `..`"],
  ["a slash", "a/b", 'the cluster cannot be called "a/b"'],
  ["a leading dash", "-a", 'the cluster cannot be called "-a"'],
  ["a trailing dot", "a.", 'the cluster cannot be called "a."'],
  ["too many letters", "a".repeat(51), "the cluster's name has 51 characters"],
])("refuses a cluster name with %s", (_, name, message) => {
  expect(problemsIn(three().replace("demo", name))).toEqual([
    `E_SPEC_NAME 1:7 name | ${message} | found ${JSON.stringify(name)} | ${names}`,
  ]);
});

test("reports an empty name as missing", () => {
  expect(problemsIn(three().replace("demo", ""))).toEqual([
    "E_SPEC_MISSING 1:1 name | `name` is missing | found nothing | add `name: …`",
  ]);
});

test("refuses an empty name in quotes", () => {
  expect(problemsIn(three().replace("demo", '""'))).toEqual([
    'E_SPEC 1:7 name | name cannot be "" | found "" | correct the named line; docs/reference/cluster-file.md lists every field',
  ]);
});

test.each([
  ["a slash", "a/b", "a member's name names a directory too and cannot hold `/` or `..`"],
  ["a comma", "a,b", "a member's name cannot hold `,` or `=`, which etcd's --initial-cluster uses"],
  ["an equals sign", "a=b", "a member's name cannot hold `,` or `=`, which etcd's --initial-cluster uses"],
  ["shell characters", "a$(id)", 'a member cannot be called "a$(id)"'],
  ["a leading dash", "-rf", 'a member cannot be called "-rf"'],
  ["too many letters", "m".repeat(64), "a member's name has 64 characters"],
])("refuses a member name with %s", (_, name, message) => {
  const members = `  - name: '${name}'\n    address: 10.0.0.1\n  - {name: b, address: 10.0.0.2}\n  - {name: c, address: 10.0.0.3}\n`;
  expect(problemsIn(three("", members))).toEqual([
    `E_SPEC_NAME 3:11 members[0].name | ${message} | found ${JSON.stringify(name)} | ${names}`,
  ]);
});

test("checks the key of the short form as the name", () => {
  expect(problemsIn(three("", "  'a b': 10.0.0.1\n  b: 10.0.0.2\n  c: 10.0.0.3\n"))).toEqual([
    `E_SPEC_NAME 3:3 members["a b"] | a member cannot be called "a b" | found "a b" | ${names}`,
  ]);
});

test("refuses a token that a unit's environment cannot hold", () => {
  expect(problemsIn(three("etcd: {token: 'a;b'}\n"))).toEqual([
    `E_SPEC_NAME 2:15 etcd.token | the token has characters that cannot go into a unit's environment | found "a;b" | ${names}`,
  ]);
});

test.each([
  ["unit", "etcd.service", "write etcd, without .service"],
  ["unit", "a/b", names],
  ["user", "Etcd", names],
  ["user", "a b", "correct the named line; docs/reference/cluster-file.md lists every field"],
  ["group", "0root", names],
])("service.%s cannot be %j", (key, value, next) => {
  expect(problemsIn(three(`service:\n  ${key}: '${value}'\n`))[0]).toMatch(
    new RegExp(`^E_SPEC(_NAME)? 3:${key.length + 5} service.${key} .*\\| ${next}$`),
  );
});

test("refuses two members with the same name", () => {
  const members =
    "  - {name: a, address: 10.0.0.1}\n  - {name: b, address: 10.0.0.2}\n  - {name: a, address: 10.0.0.3}\n";
  expect(problemsIn(three("", members))).toEqual([
    "E_SPEC_DUPLICATE 5:12 members[2].name | members 1 and 3 are both called a | found a | give each its own name",
  ]);
});

test("refuses two members with the same address, in any notation", () => {
  const members = "  a: fd00::1\n  b: 10.0.0.2\n  c: '[FD00:0:0::1]'\n";
  expect(problemsIn(three("", members))).toEqual([
    "E_SPEC_DUPLICATE 5:6 members.c.address | a and c have the same address fd00::1 | found fd00::1 | give every member a machine of its own",
  ]);
});

test("refuses two members with the same peer URL", () => {
  const members =
    "  a: {address: 10.0.0.1, peer: {address: 10.1.0.1}}\n  b: {address: 10.0.0.2, peer: {address: 10.1.0.1}}\n  c: 10.0.0.3\n";
  expect(problemsIn(three("", members))).toEqual([
    "E_SPEC_DUPLICATE 4:32 members.b.peer.port | a and b have the same peer URL https://10.1.0.1:2380 | found https://10.1.0.1:2380 | give each its own address or port",
  ]);
});

test("refuses two members with the same SSH host", () => {
  const members =
    "  a: {address: 10.0.0.1, ssh: {host: box}}\n  b: {address: 10.0.0.2, ssh: {host: box}}\n  c: 10.0.0.3\n";
  expect(problemsIn(three("", members))).toEqual([
    "E_SPEC_DUPLICATE 4:38 members.b.ssh.host | a and b are reached as the same host: ssh box | found box | give every member a machine of its own",
  ]);
});

test.each([
  [2, "2 members tolerate no failure, the same as 1", "use 3 members, or write `allow-even: true`"],
  [4, "4 members tolerate one failure, the same as 3", "use 3 or 5 members, or write `allow-even: true`"],
  [6, "6 members tolerate two failures, the same as 5", "use 5 or 7 members, or write `allow-even: true`"],
])("refuses %i members unless `allow-even` is set", (count, message, next) => {
  expect(problemsIn(three("", ips(count)))).toEqual([
    `E_SPEC_MEMBERS 2:1 members | ${message} | found ${count} members | ${next}`,
  ]);
  expect(read(three("allow-even: true\n", ips(count))).members).toHaveLength(count);
});

test.each(["ssh", "local"])("refuses a single member (hosts: %s) unless `allow-single` is set", (hosts) => {
  const members = `  a: ${hosts === "ssh" ? "10.0.0.1" : "127.0.0.1"}\n`;
  expect(problemsIn(three(`hosts: ${hosts}\n`, members))).toEqual([
    "E_SPEC_MEMBERS 3:1 members | a single member is not highly available: when it fails, the cluster fails | found 1 member | add two members, or write `allow-single: true`",
  ]);
  expect(read(three(`hosts: ${hosts}\nallow-single: true\n`, members)).members).toHaveLength(1);
});

test("refuses more than seven members, even with `allow-even`", () => {
  expect(problemsIn(three("allow-even: true\n", ips(8)))).toEqual([
    "E_SPEC_MEMBERS 3:1 members | 8 members: every write waits for 5 of them | found 8 members | use 5: two may fail",
  ]);
});

test("refuses a name that ssh would read as an option", () => {
  expect(problemsIn(three("ssh: {jump: '-oProxyCommand=id'}\n"))).toEqual([
    `E_SPEC_NAME 2:13 ssh.jump | "-oProxyCommand=id" cannot go on ssh's command line | found "-oProxyCommand=id" | ${names}`,
  ]);
});

test("warns about fields that `hosts: local` does not use", () => {
  const warnings = warningsOf(
    three(
      "hosts: local\nssh: {user: root}\nservice: {user: etcd}\n",
      "  a: 127.0.0.1\n  b: 127.0.0.1\n  c: 127.0.0.1\n",
    ),
  );
  expect(reported(warnings)).toEqual([
    "E_SPEC 3:1 ssh | `ssh` is not used with `hosts: local` | found  | remove it",
    "E_SPEC 4:11 service.user | `user` is not used with `hosts: local` | found  | remove it",
  ]);
});

test("refuses local members that would share a folder", () => {
  const text = three(
    "hosts: local\npaths: {data: data}\n",
    "  a: 127.0.0.1\n  b: 127.0.0.1\n  c: {paths: {data: other}}\n",
  );
  expect(problemsIn(text)).toEqual([
    "E_SPEC_DUPLICATE 3:15 paths.data | a and b are on this machine and would share /srv/op/data | found /srv/op/data | leave paths.data out, or write it under every member",
  ]);
});
