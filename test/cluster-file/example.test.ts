import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { wholeSchema, type JsonSchema } from "./json-schema.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { machine } from "./arbitraries.ts";
import { problemsOf, read, warningsOf } from "./reading.ts";

const example = readFileSync(new URL("../../examples/cluster.yaml", import.meta.url), "utf8");
/** The example with every commented field set, except those that replace another field. */
const everything = example
  .replace(/^ *#(at:|wal-dir:|peer-ca:|recipients:|unit: .*etcd-host0).*\n/gm, "")
  .replace(/^( *)#(?=[A-Za-z]|- )/gm, "$1");

test("the example equals the short form with the tutorial's three hosts", () => {
  const short = read(
    "name: k8s-etcd\nmembers:\n  etcd-host0: 10.64.3.7\n  etcd-host1: 10.64.3.8\n  etcd-host2: 10.66.3.86\n",
  );
  expect(read(example)).toEqual(short);
  expect(warningsOf(example)).toEqual([]);
});

const folder = new URL("../../examples/", import.meta.url);

test.each<[string, (spec: Spec) => unknown, unknown]>([
  ["cluster.yaml", ({ members }) => members.length, 3],
  ["local.yaml", ({ members, tls }) => [members.length, members[0]?.host.kind, tls !== undefined], [3, "local", true]],
  [
    "five-behind-a-jump-host.yaml",
    ({ members }) => members.map(({ host }) => host.kind === "ssh" && [host.jump, host.ports, host.become]),
    Array.from({ length: 5 }, () => ["bastion.example", "tunnel", "sudo"]),
  ],
  ["plaintext.yaml", ({ members, tls }) => [members.length, members[0]?.host.kind, tls], [3, "local", undefined]],
])("%s is valid and describes the expected cluster", (name, shown, expected) => {
  const text = readFileSync(new URL(name, folder), "utf8");
  expect(problemsOf(text, machine)).toEqual([]);
  expect(shown(read(text))).toEqual(expected);
});

test("every example is tested", () => {
  const tested = ["cluster.yaml", "five-behind-a-jump-host.yaml", "local.yaml", "plaintext.yaml"];
  // test/lab/executable-pod.lab.test.ts runs the example in `kubernetes`.
  expect(readdirSync(folder).sort()).toEqual([...tested, "kubernetes"].sort());
});

test("the example is valid with every commented field set", () => {
  expect(problemsOf(everything, machine)).toEqual([]);
});

test("a member's own unit overrides `service.unit`", () => {
  const own = example.replace(/^( *)#(paths:\n)(?= *#data: \/data)/m, "$1$2").replace(/#(unit: .*etcd-host0)/, "$1");
  expect(read(own).members.map(({ unit }) => unit)).toEqual(["etcd-host0", "etcd", "etcd"]);
});

test("the example shows the default algorithm, which is enforced only when it is written", () => {
  expect(example).toContain("  #algorithm: ecdsa-p256");
  const usual = read(example);
  const written = read(`${example}\ntls:\n  algorithm: ecdsa-p256\n`);
  expect(written).toEqual({ ...usual, tls: { ...usual.tls, hasExplicitAlgorithm: true } });
});

test.each([
  ["flannel-prefix: /kubernetes/network", { isPrefixNamed: true }],
  ["cluster-cidr: 172.30.0.0/16", { isClusterCidrNamed: true }],
])("the example shows the default %s, which a listed flannel gets only when it is written", (line, named) => {
  expect(example).toContain(`  #${line}\n`);
  const usual = read(example);
  expect(read(`${example}\nconsumers:\n  ${line}\n`)).toEqual({
    ...usual,
    consumers: { ...usual.consumers, ...named },
  });
});

test.each([
  "hosts: ssh",
  "etcd.token: k8s-etcd",
  "tls.validity.ca: 10y",
  "tls.validity.leaf: 365d",
  "tls.renew-at: 0.33",
  "tls.keys: operator",
  "paths.data: /var/lib/etcd",
  "paths.certificates: /etc/etcd/ssl",
  "paths.binaries: /opt/etcd",
  "paths.unit: /etc/systemd/system/etcd.service",
  "paths.state: /var/lib/quorate/k8s-etcd",
  "service.unit: etcd",
  "service.user: etcd",
  "service.group: etcd",
  "service.open-files: 65536",
  "release.mirror: https://github.com/etcd-io/etcd/releases/download",
  "consumers.service-cidr: 10.254.0.0/16",
  "state: .quorate/k8s-etcd",
])("the example shows the default %s", (shown) => {
  const [path = "", value = ""] = shown.split(": ");
  const keys = path.split(".");
  const written = keys.map((key, depth) => `${"  ".repeat(depth)}${key}:`).join("\n");
  expect(example).toContain(`${"  ".repeat(keys.length - 1)}#${keys.at(-1)}: ${value}\n`);
  expect(read(`${example}\n${written} ${value}\n`)).toEqual(read(example));
});

test("the example names every field", () => {
  const missing = fields(wholeSchema()).filter((name) => !new RegExp(`^ *(- )?#?${name}:`, "m").test(example));
  expect(missing).toEqual([]);
});

function fields(schema: JsonSchema): string[] {
  const inner = [
    ...Object.values(schema.properties ?? {}),
    ...(schema.anyOf ?? []),
    ...(schema.items === undefined ? [] : [schema.items]),
  ];
  const values = typeof schema.additionalProperties === "object" ? [schema.additionalProperties] : [];
  return [...Object.keys(schema.properties ?? {}), ...[...inner, ...values].flatMap(fields)];
}
