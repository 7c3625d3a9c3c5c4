/**
 * Input as people write it means the same as its usual spelling, for the reader and for an editor.
 * @module-tag slow
 */
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { parse } from "yaml";
import { targetOf } from "../../src/base/versions/hops.ts";
import { loadSpec } from "../../src/cluster-file/load.ts";
import { withVersion } from "../../src/jobs/run/survey/upgrade-path.ts";
import { init, type InitRequest } from "../../src/jobs/init/init.ts";
import { misfit, wholeSchema } from "./json-schema.ts";
import { baseOptions, problemsOf, read, three, warningsOf } from "./reading.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-written-"));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

test.each([
  ["service: {memory-max: 8 Gi}", "service: {memory-max: 8589934592}"],
  ["service: {memory-max: 4.1GB}", "service: {memory-max: 4100000000}"],
  ["etcd: {settings: {quota-backend-bytes: 8gb}}", "etcd: {settings: {quota-backend-bytes: 8000000000}}"],
  ["etcd: {settings: {election-timeout: 1.1 s}}", "etcd: {settings: {election-timeout: 1100}}"],
  ["etcd: {settings: {pre-vote: False, log-level: WARN}}", "etcd: {settings: {pre-vote: false, log-level: warn}}"],
  ["etcd: {version: v3.5.30}", "etcd: {version: 3.5.30}"],
  ["backup: {every: 1h 30min, verify: False, archive: yes}", "backup: {every: 90m, verify: false, archive: true}"],
  ["backup: {to: /srv/backups}", "backup: {to: [/srv/backups]}"],
  ["drill: {every: 7 days}", "drill: {every: 1w}"],
  ["release: {sources: cache}", "release: {sources: [cache]}"],
  ["auth: {roles: {app: read /app/*}}", "auth: {roles: {app: [read /app/*]}}"],
  ["tls: {sans: etcd.example}", "tls: {sans: [etcd.example]}"],
  ["tls: True", "tls: on"],
  ["tls: Off", "tls: off"],
  ["maintenance:\n  window: Sat, Sun 2:00-4:00", "maintenance:\n  window: Sat,Sun 02:00-04:00"],
  ["maintenance:\n  window: monday – FRIDAY 22:00 - 2:00", "maintenance:\n  window: Mon-Fri 22:00-02:00"],
  ["ssh:\n  port: ${PORT}\n  become: ${WAY}\n  user:", "ssh: {port: 2222, become: sudo}"],
  ["tls: {subject: {O: 42}}", "tls: {subject: {O: '42'}}"],
])("%j means %j", (written, usual) => {
  const text = three(`${written}\n`);
  expect(read(text, { env: { PORT: "2222", WAY: "sudo" } })).toEqual(read(three(`${usual}\n`)));
  expect(misfit(wholeSchema(), parse(text))).toBeUndefined();
});

test.each([
  ["service: {memory-max: 8G}", "8GiB (powers of 1024) or 8GB (powers of 1000)"],
  ["service: {memory-max: 99999999TiB}", "a number with a unit"],
  ["service:\n  memory-max: 1,5GB", "no comma"],
  ["backup: {every: 1M}", "minutes or months"],
  ["tls: {validity: {leaf: 3 months}}", "months differ in length"],
  ["backup:\n  to: /a, /b", "one value or several"],
  ["maintenance:\n  window: Mon-Fri 9:00-5:00", "05:00 or 17:00"],
  ["maintenance:\n  window: 24:00-02:00", "days and times"],
])("%j is refused once, with its cause", (written, cause) => {
  const expected = problemsOf(three(`${written}\n`)).map(({ details }) => details.expected);
  expect(expected).toEqual([expect.stringContaining(cause)]);
});

test.each([
  ["state:\u00A0/srv\n", "U+00A0"],
  ["ssh:\n\u00A0\u00A0user: admin\n", "U+00A0"],
  ["```yaml\n", "Markdown"],
])("%j, as pasted from a page, is refused with its cause", (pasted, cause) => {
  expect(problemsOf(`${pasted}${three()}`).map(({ next }) => next)).toEqual([expect.stringContaining(cause)]);
});

test("a user without a value is still absent, with a warning", () => {
  const text = three("auth:\n  users:\n    ann:\n");
  expect(read(text).auth).toEqual(read(three("auth: {users: {}}\n")).auth);
  expect(warningsOf(text)).toMatchObject([{ message: expect.stringContaining("`ann`"), details: { line: 4 } }]);
});

test("a file with CR line ends is read, and can be given another version", () => {
  const text = `# a remark\n${three()}`.replaceAll("\n", "\r");
  expect(read(text)).toEqual(read(three()));
  expect(read(withVersion(text, "3.5.30"))).toEqual(read(three("etcd: {version: 3.5.30}\n")));
});

test("a version or a line may have the v of its tag", async () => {
  expect(["v3.5.30", "v3.5"].map((asked) => targetOf(asked, ["3.5.30"]))).toEqual(["3.5.30", "3.5.30"]);
  const { text } = await init({ members: ["10.0.0.1", "10.0.0.2", "10.0.0.3"], version: "v3.5.30" }, baseOptions);
  expect(text).toContain("version: 3.5.30");
});

const fields = (count: number): string => Array.from({ length: count }, (_, index) => `f${index}: x\n`).join("");

test("40,000 fields are one problem, and 5,000 are a hundred and their number", () => {
  expect(problemsOf(fields(40_000)).map(({ code }) => code)).toEqual(["E_SPEC_TOO_LARGE"]);
  const problems = problemsOf(three(fields(5_000)));
  expect([problems.length, problems.at(-1)?.message]).toEqual([101, "4900 more problems are not shown"]);
});

test.each([1_000, 2_500, 20_000])("%i levels of lists are refused", (depth) => {
  expect(problemsOf(`name: ${"[".repeat(depth)}${"]".repeat(depth)}`)).toHaveLength(1);
});

const initWith = (request: InitRequest) => init(request, { ...baseOptions, cwd: folder });
const members = ["10.0.0.1", "10.0.0.2", "10.0.0.3"];

test("a file of 3 GiB, and one without an end, are refused for their size", async () => {
  const huge = saved("huge", "");
  truncateSync(huge, 3 * 2 ** 30);
  for (const file of [huge, "/dev/zero"]) {
    await expect(loadSpec(file)).rejects.toMatchObject({ code: "E_SPEC_TOO_LARGE" });
    await expect(initWith({ environment: file })).rejects.toMatchObject({ code: "E_SPEC_TOO_LARGE" });
    await expect(initWith({ members, etcdCsr: file })).rejects.toMatchObject({ code: "E_SPEC_TOO_LARGE" });
  }
});

const csr = '{\n"Names": [{"l": "Zürich"}]\n}';

test("a request in Latin-1 is refused at its line", async () => {
  const reading = initWith({ members, etcdCsr: saved("latin.json", Buffer.from(csr, "latin1")) });
  await expect(reading).rejects.toMatchObject({ code: "E_CFSSL", details: { line: 2 } });
});

test("a request is read in UTF-16, with its fields in any case", async () => {
  const { spec } = await initWith({ members, etcdCsr: saved("wide.json", Buffer.from(`\uFEFF${csr}`, "utf16le")) });
  expect(spec.tls?.subject).toEqual({ L: "Zürich" });
});

const later = `#!/usr/bin/bash
export ENCRYPTION_KEY=$(head -c 32 /dev/urandom | base64)
export NODE_IPS=(10.0.0.1 10.0.0.2 10.0.0.3)
export NODE_NAMES=(k8s-01 k8s-02 k8s-03)
export ETCD_DATA_DIR="/data/k8s/etcd/data"
export ETCD_WAL_DIR="/data/k8s/etcd/wal"
`;

test("the later environment.sh gives names, addresses and folders", async () => {
  const { spec } = await initWith({ environment: saved("environment.sh", later) });
  expect(spec.members.map(({ name, address }) => `${name} ${address}`)).toEqual([
    "k8s-01 10.0.0.1",
    "k8s-02 10.0.0.2",
    "k8s-03 10.0.0.3",
  ]);
  expect(spec.members[0]?.paths).toMatchObject({ data: "/data/k8s/etcd/data", wal: "/data/k8s/etcd/wal" });
});

test("an environment.sh without members is named as the cause", async () => {
  await expect(initWith({ environment: saved("empty.sh", "") })).rejects.toThrow("empty.sh sets neither");
});

test("the folders of an environment.sh count when flags name the members", async () => {
  const { spec } = await initWith({ members, environment: saved("folders.sh", "ETCD_DATA_DIR=/data/etcd\n") });
  expect(spec.members[0]?.paths.data).toBe("/data/etcd");
});
