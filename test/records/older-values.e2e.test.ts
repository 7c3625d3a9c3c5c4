/** What a machine hands out while its cluster file is older than the applied one. Each test goes on from the last. */
import { existsSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../src/data/backup/choose.ts";
import { readContext } from "../../src/data/backup/fetch.ts";
import { loadSpec } from "../../src/index.ts";
import { openBackups } from "../../src/world/open-backups.ts";
import { Colleagues, type Colleague } from "./colleagues.ts";

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

const team = new Colleagues("3.7.3");
const alice = team.founder;
let bob: Colleague;
let ports: string[];

const read = (path: string): string => readFileSync(join(alice.folder, path), "utf8");
const portsIn = (text: string): string[] => ports.filter((port) => text.includes(`:${port}`));
const etcdSays = async (...args: readonly string[]): Promise<string> => (await team.etcdctl(args)).stdout;
const auth = (roles: string, users: string): string =>
  `auth:\n  enabled: true\n  roles:\n    ${roles}\n  users:\n    ${users}\n`;

async function fileInLastBackup(): Promise<string> {
  const vaults = openBackups({ cwd: alice.folder }, await loadSpec("cluster.yaml", { cwd: alice.folder }));
  onTestFinished(() => vaults.close());
  const store = await vaults.backups();
  return (await readContext(store, chooseBackup(await readCatalogue(store), "latest"))).clusterFile;
}

beforeAll(async () => {
  const writer = 'writer: ["readwrite /app/*"]';
  const before = auth(writer, "gone: { roles: [writer], certificate: true }");
  alice.text = await team.file(1, `backup: { verify: false }\n${before}`);
  await alice.ends(0, "up", "--yes");
  bob = await (await team.exported("--for", "bob", "--with-ca-key"))();
  const after = auth(`${writer}\n    reader: ["read /app/*"]`, "kept: { roles: [reader], certificate: true }");
  bob.text = await team.file(3, `backup: { verify: false }\nconsumers: { cluster-cidr: 10.77.0.0/16 }\n${after}`);
  await bob.ends(0, "up", "--yes", "--accept-downtime");
  ports = bob.text.match(/(?<=client: \{ port: )\d+/g)!;
});
afterAll(() => team.leave());

it.each(["etcdctl", "env"])("`export %s` prints the applied endpoints, and says so beside them", async (what) => {
  const { stdout, stderr } = await alice.quorate("export", what);
  expect(portsIn(stdout)).toEqual(ports);
  expect(stdout).not.toContain("applied");
  expect(stderr.replaceAll(/\s+/g, " ")).toContain("uses the applied file");
});

it("the record on this machine serves where no host has an answer", async () => {
  for (const index of [0, 1, 2]) {
    const state = team.onHost(index, "state");
    renameSync(state, `${state}.away`);
    onTestFinished(() => renameSync(`${state}.away`, state));
  }
  expect(portsIn(await alice.ends(0, "export", "env"))).toEqual(ports);
});

it("Prometheus gets the applied members", async () => {
  await alice.ends(0, "export", "prometheus");
  expect(portsIn(read("monitoring/prometheus.yml"))).toEqual(ports);
});

it("`state export` hands the applied file over", async () => {
  expect((await (await team.exported("--for", "cat"))()).text).toBe(bob.text);
});

it.each([["backup"], ["archive", "--once"]])("`%s` stores the applied file", async (...words) => {
  rmSync(join(alice.records, "backups"), { recursive: true, force: true });
  await alice.ends(0, ...words);
  expect(await fileInLastBackup()).toBe(bob.text);
});

it("flannel gets the applied endpoints and network, and its user is added to both files", async () => {
  await alice.ends(0, "export", "flannel", "--write-network", "--yes");
  expect(portsIn(read("flannel/flanneld.env"))).toEqual(ports);
  expect(await etcdSays("get", "", "--prefix")).toContain("10.77.0.0/16");
  expect(await etcdSays("user", "get", "flannel")).toContain("Roles: flannel");
  expect(alice.text).toContain("flannel:");
  expect(alice.text).not.toContain("m2:");
  expect((await bob.quorate("state", "file")).stdout).toMatch(/m2:[^]*flannel:/);
});

it("`certs issue` gives a role that only the applied file has", async () => {
  expect(await alice.ends(0, "certs", "issue", "app", "--role", "reader", "--out", "app")).toContain("read /app/*");
  expect(await etcdSays("user", "get", "app")).toContain("Roles: reader");
  expect((await loadSpec("cluster.yaml", { cwd: alice.folder })).auth?.users["app"]?.roles).toEqual(["reader"]);
});

it("a user that a colleague has removed does not come back", async () => {
  const refusal = await alice.ends(1, "certs", "issue", "gone", "--role", "writer", "--out", "gone");
  expect(refusal).toMatch(/E_LATER_CHANGE.*the user gone/);
  expect(existsSync(join(alice.folder, "gone"))).toBe(false);
  expect(await etcdSays("user", "list")).not.toContain("gone");
});

it("after all this, the file still counts as older", async () => {
  const refusal = await alice.ends(1, "plan");
  for (const field of ["members.m2 (added)", "auth.users.kept (added)", "auth.users.gone (removed)"])
    expect(refusal).toContain(field);
});
