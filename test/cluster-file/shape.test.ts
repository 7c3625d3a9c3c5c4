import { expect, test } from "vitest";
import { problemsOf, three, reported } from "./reading.ts";

const problemsIn = (text: string): string[] => reported(problemsOf(text));

test.each([
  [
    "an unknown field",
    "membres: 3\n",
    'E_SPEC_UNKNOWN 2:1 membres | there is no field `membres` here | found "membres" | did you mean `members`?',
  ],
  [
    "an unknown field inside a mapping",
    "tls: {algoritm: rsa-2048}\n",
    'E_SPEC_UNKNOWN 2:7 tls.algoritm | there is no field `algoritm` here | found "algoritm" | did you mean `algorithm`?',
  ],
  [
    "a field in camel case",
    "allowEven: true\n",
    'E_SPEC_UNKNOWN 2:1 allowEven | there is no field `allowEven` here | found "allowEven" | did you mean `allow-even`?',
  ],
  [
    "an unknown field that resembles no other",
    "service: {zzzzzzzz: 1}\n",
    'E_SPEC_UNKNOWN 2:11 service.zzzzzzzz | there is no field `zzzzzzzz` here | found "zzzzzzzz" | known here: unit, user, group, open-files, memory-max, environment',
  ],
  [
    "a misspelled choice",
    "hosts: shh\n",
    'E_SPEC 2:8 hosts | hosts cannot be "shh" | found "shh" | did you mean `ssh`?',
  ],
  [
    "a value that is none of the choices",
    "tls: {algorithm: rsa}\n",
    'E_SPEC 2:18 tls.algorithm | algorithm cannot be "rsa" | found "rsa" | write ecdsa-p256 or ecdsa-p384 or rsa-2048 or rsa-3072 or rsa-4096 or ed25519',
  ],
  [
    "text for a port",
    "ssh: {port: ssh}\n",
    'E_SPEC 2:13 ssh.port | port cannot be "ssh" | found "ssh" | correct the named line; docs/reference/cluster-file.md lists every field',
  ],
  [
    "a hexadecimal port",
    "ssh: {port: 0x16}\n",
    'E_SPEC 2:13 ssh.port | port cannot be "0x16" | found "0x16" | correct the named line; docs/reference/cluster-file.md lists every field',
  ],
  [
    "text for a mapping",
    "paths: /var/lib/etcd\n",
    'E_SPEC 2:8 paths | paths cannot be "/var/lib/etcd" | found "/var/lib/etcd" | correct the named line; docs/reference/cluster-file.md lists every field',
  ],
  [
    "a mapping for text",
    "state: {a: b}\n",
    "E_SPEC 2:8 state | state cannot be a mapping | found a mapping | correct the named line; docs/reference/cluster-file.md lists every field",
  ],
  ["a misspelled value of tls", "tls: of\n", 'E_SPEC 2:6 tls | tls cannot be "of" | found "of" | did you mean `on`?'],
  ["false for tls", "tls: false\n", 'E_SPEC 2:6 tls | tls cannot be "false" | found "false" | write on'],
  [
    "a time without unit",
    "tls: {validity: {leaf: 365}}\n",
    'E_SPEC 2:24 tls.validity.leaf | leaf cannot be "365" | found "365" | correct the named line; docs/reference/cluster-file.md lists every field',
  ],
  [
    "a time in months",
    "tls: {validity: {leaf: 12 months}}\n",
    'E_SPEC 2:24 tls.validity.leaf | leaf cannot be "12 months" | found "12 months" | correct the named line; docs/reference/cluster-file.md lists every field',
  ],
  [
    "an ambiguous size",
    "service: {memory-max: 8G}\n",
    'E_SPEC 2:23 service.memory-max | memory-max cannot be "8G" | found "8G" | correct the named line; docs/reference/cluster-file.md lists every field',
  ],
  [
    "a number for true",
    "allow-even: 1\n",
    'E_SPEC 2:13 allow-even | allow-even cannot be "1" | found "1" | correct the named line; docs/reference/cluster-file.md lists every field',
  ],
])("refuses %s", (_, line, expected) => {
  expect(problemsIn(three(line))).toEqual([expected]);
});

test("reports a missing name", () => {
  expect(problemsIn("members: {a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3}\n")).toEqual([
    "E_SPEC_MISSING 1:1 name | `name` is missing | found nothing | add `name: …`",
  ]);
});

test.each([
  ["name: demo\n", "1:1"],
  ["name: demo\nmembers:\n", "2:1"],
])("reports missing members in %j", (text, place) => {
  expect(problemsIn(text)).toEqual([
    `E_SPEC_EMPTY ${place} members | the file names no members | found nothing | add \`members: …\``,
  ]);
});

test("reports an empty list of members", () => {
  expect(problemsIn("name: demo\nmembers: []\n")).toEqual([
    "E_SPEC_EMPTY 2:1 members | the file names no members | found 0 members | list the members, or write a new file with `quorate init`",
  ]);
});

test("reports a listed member without a name", () => {
  expect(problemsIn(three("", "  - address: 10.0.0.1\n  - {name: b, address: 10.0.0.2}\n"))).toEqual([
    "E_SPEC_MISSING 3:5 members[0].name | `name` is missing | found nothing | add `name: …`",
  ]);
});

test("reports a member without an address, in the list and in the short form", () => {
  expect(problemsIn(three("", "  a:\n  b: {client: {port: 2379}}\n  c: 10.0.0.3\n"))).toEqual([
    "E_SPEC_MISSING 3:3 members.a.address | `address` is missing | found nothing | add `address: …`",
    "E_SPEC_MISSING 4:6 members.b.address | `address` is missing | found nothing | add `address: …`",
  ]);
  expect(problemsIn(three("", "  - name: a\n"))).toContain(
    "E_SPEC_MISSING 3:5 members[0].address | `address` is missing | found nothing | add `address: …`",
  );
});

test("reports a certificate without its key", () => {
  expect(problemsIn(three("tls: {client: {cert: a.pem}}\n"))).toContain(
    "E_SPEC_MISSING 2:15 tls.client.key | `key` is missing | found nothing | add `key: …`",
  );
});

test("reports all problems at once, in the order of the lines", () => {
  const text = `nam: demo
etcd: {version: latest, settings: {quota-backend-bytes: 8G}}
members:
  - {name: a, adress: 10.0.0.1}
  - {name: b/c, address: 10.0.0.300}
  - {name: d, address: 10.0.0.3, client: {port: 99999}}
paths: {data: var}
`;
  expect(problemsOf(`name: demo\n${text}`).map(({ code, details }) => `${code} ${details.line}`)).toEqual([
    "E_SPEC_UNKNOWN 2",
    "E_RELEASE_VERSION 3",
    "E_SPEC_SETTING 3",
    "E_SPEC_UNKNOWN 5",
    "E_SPEC_NAME 6",
    "E_SPEC_ADDRESS 6",
    "E_SPEC_PORT 7",
    "E_SPEC_PATH 8",
  ]);
});

test("does not report an even number of members when one member is invalid", () => {
  expect(
    problemsIn(
      three(
        "",
        "  - {name: a, address: 10.0.0.1}\n  - {name: b, address: 10.0.0.2}\n  - {nme: c, address: 10.0.0.3}\n",
      ),
    ).map((line) => line.split(" ")[0]),
  ).toEqual(["E_SPEC_MISSING", "E_SPEC_UNKNOWN"]);
});

test("reports an even number of members together with a problem elsewhere", () => {
  const text = "name: demo\nmembers: {a: 10.0.0.1, b: 10.0.0.2}\ntls: {algoritm: x}\n";
  expect(problemsOf(text).map((problem) => problem.code)).toEqual(["E_SPEC_MEMBERS", "E_SPEC_UNKNOWN"]);
});

test("does not report an even number of members when one in the short form is invalid", () => {
  const text = "name: demo\nmembers: {a: 10.0.0.1, b: 10.0.0.2, c: {adress: 10.0.0.3}}\n";
  expect(problemsOf(text).map((problem) => problem.code)).toEqual(["E_SPEC_UNKNOWN"]);
});
