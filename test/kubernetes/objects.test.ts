/**
 * The verbs that show objects, on files with values of a real API server.
 * @module-tag slow
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { decodeObject } from "../../src/data/kubernetes/decode/decode-object.ts";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { demandDescribed } from "../cli/output.ts";
import { databaseOf, withDigest, type Write } from "../files/sample-database.ts";
import { testFolder } from "../pki/test-folder.ts";
import { later, served, stored } from "./captured.ts";

const deployment = "/registry/deployments/shop/web";
const secret = "/registry/secrets/shop/login";
const others: Write[] = [
  ["/registry/secrets/other/damaged", stored.get(secret)!.subarray(0, 200)],
  ["/registry/configmaps/shop-2/shop", stored.get("/registry/configmaps/shop/settings")!],
  ["/registry/masterleases/10.0.0.1", "x"],
  ["/app/shop/setting", "x"],
];
const first: Write[] = [...stored, ...others];
const files = {
  a: withDigest(await databaseOf(first)),
  b: withDigest(await databaseOf([...first, ...later, ["/registry/roles/shop/reader"], [secret]])),
  c: withDigest(await databaseOf([...first, ...later])),
};

async function run(line: string, code = 0): Promise<Said> {
  const cwd = testFolder();
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(cwd, name), bytes);
  const said = await quorate(line.split(" "), { cwd });
  expect(said.code, said.err).toBe(code);
  if (line.includes("--json")) demandDescribed(line.split(" "), said.out);
  return said;
}

const lines = async (line: string, code = 0) =>
  (await run(`${line} --json`, code)).out
    .split("\n")
    .filter(Boolean)
    .map((one) => JSON.parse(one));

const exactly = (text: string) => parse(text, { version: "1.1", intAsBigInt: true });

test.each(Object.entries(served))("%s is decoded to what the server served", async (key, text) => {
  const expected = exactly(text.replace(/"resourceVersion":"\d+",/, ""));
  for (const format of ["json", "yaml"]) {
    const { out } = await run(`keys get ${key} --snapshot a -o ${format} --show-secrets --show-managed-fields`);
    expect(exactly(out)).toEqual(expected);
    expect(out).not.toMatch(/[^\n -~日本]/);
  }
});

test("cat without --output prints the stored value", async () => {
  const { out } = await run(`keys get ${deployment} --snapshot a --json`);
  expect(JSON.parse(out).valueBase64).toBe(stored.get(deployment)!.toString("base64"));
});

test.each([
  [`keys get ${secret} --snapshot a -o yaml`, 0],
  ["keys get /registry/secrets/other/damaged --snapshot a -o json", 3],
  ["keys diff a c --kind secret", 2],
  ["keys diff a c --kind secret --json", 2],
  [`keys history ${secret} --snapshot b`, 0],
])("`%s` masks the Secret unless asked", async (line, code) => {
  const forms = ["correct-horse", "Y29ycmVjdC1ob3JzZQ", stored.get(secret)!.subarray(0, 30).toString("base64")];
  const shows = ({ out, err }: Said): boolean => forms.some((form) => (out + err).includes(form));
  const masked = await run(line, code);
  expect(masked.out).toContain("[redacted]");
  expect([shows(masked), shows(await run(`${line} --show-secrets`, code))]).toEqual([false, true]);
});

test("an encrypted value is named with its key", async () => {
  const { out } = await run("keys get /registry/example.com/vaults/shop/keys --snapshot a -o json", 3);
  expect(JSON.parse(out).encryption).toEqual({ provider: "aescbc", keyName: "first" });
  expect((await run("keys ls --kind Vault --snapshot a")).out).toContain("encrypted by aescbc with the key first");
});

test("a namespace has its objects and itself, and nothing that only has its name", async () => {
  const listed = await lines("keys ls --namespace shop --snapshot a");
  const keys = [...stored.keys()].filter((key) => /\/shop(\/|$)/.test(key));
  expect(listed.map(({ key }) => key)).toEqual(keys);
  expect(listed).toContainEqual(expect.objectContaining({ resource: "ingresses", namespace: "shop", name: "web" }));
  const { total, prefixes } = JSON.parse((await run("du -n shop --top 50 --snapshot a --json")).out);
  expect(total.keys).toBe(keys.length);
  expect(prefixes).toContainEqual(expect.objectContaining({ resource: "services", keys: 3 }));
  expect((await run("keys ls -n shop --snapshot a")).out).toMatch(/ 4 {2}pods\n/);
});

test.each([
  ["Deployment", ["web"]],
  ["deployments.apps", ["web"]],
  ["svc", ["admin", "db", "web"]],
  ["NetworkPolicy,Ingress", ["web", "closed"]],
  ["widgets.example.com", ["big"]],
  ["widgets.other.example", []],
  ["services.serving.example", []],
])("--kind %s", async (kind, names) => {
  expect((await lines(`keys ls -n shop --kind ${kind} --snapshot a`)).map(({ name }) => name)).toEqual(names);
});

test("a damaged value stops no listing", async () => {
  const listed = await lines("keys ls --kind secrets --snapshot a");
  expect(listed.map(({ problem }) => problem)).toEqual(["its protobuf is damaged", null]);
});

test("diff names the fields, and leaves out leases unless asked", async () => {
  const differences = await lines("keys diff a b -n shop", 2);
  expect(differences.map(({ resource, change }) => `${resource} ${change}`)).toEqual([
    "deployments value",
    "roles removed",
    "secrets removed",
  ]);
  expect(differences[0].fields).toContainEqual({
    path: "spec.template.spec.containers[name=web].image",
    before: "registry.example/web:1",
    after: "registry.example/web:2",
  });
  expect((await run("keys diff a b --all-kinds", 2)).out).toContain('spec.holderIdentity: "a" -> "b"');
});

test("the history of a file has each change and the deletion", async () => {
  const history = await lines(`keys history ${secret} --snapshot b`);
  expect(history.map(({ change }) => change)).toEqual(["created", "changed", "deleted", "end"]);
  expect(history[2].revision).toBe(String(first.length + later.size + 3));
});

test("a field of a later release is reported, and the rest is decoded", () => {
  const message = Buffer.from("\n\x03\n\x01a\xf8\x01\x07", "latin1");
  const envelope = Buffer.from(`k8s\0\n\x0f\n\x02v1\x12\x09ConfigMap\x12${String.fromCharCode(message.length)}`);
  expect(decodeObject(Buffer.concat([envelope, message]))).toMatchObject({
    object: { kind: "ConfigMap", metadata: { name: "a" } },
    problem: "fields that Kubernetes 1.34 does not have are left out: #31",
  });
});

test("a changed byte gives an object or a reason", async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...stored.values()), fc.nat(), fc.nat(255), (value, place, byte) => {
      const changed = Buffer.from(value);
      changed[place % value.length] = byte;
      const { object, problem } = decodeObject(changed);
      return (object ?? problem) !== undefined;
    }),
    { numRuns: 200 },
  );
});

test.each([
  ["keys ls -n a/b --snapshot a", "is not the name of a namespace"],
  [`keys get ${secret} --snapshot a --show-secrets`, "add `-o yaml`"],
  ["du -n shop --depth 1 --snapshot a", "leave out --depth"],
  ["keys history /absent --snapshot a", "none of these revisions has the key /absent"],
])("`%s` is refused", async (line, text) => {
  expect((await run(line, 1)).err).toContain(text);
});
