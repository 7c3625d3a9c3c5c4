/** After a backup, the laptop removes a user and replaces a password. Each test goes on from the one before it. */
import { execFileSync } from "node:child_process";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { SharedMember, type Machine } from "./two-machines.js";

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

const cluster = new SharedMember();
const { laptop } = cluster;
const passwords = { gone: "", old: "", present: "" };
let colleague: Machine;
let authRevision = 0;

beforeAll(async () => {
  await cluster.start("gone", "patroni");
  await cluster.etcdctl("user", "add", "by-hand:first");
  await cluster.etcdctl("user", "grant-role", "by-hand", "service");
  await cluster.etcdctl("put", "/service/kept", "1");
  await laptop.ends(0, "backup");
  // This export has the passwords that are about to be outdated.
  colleague = await (await cluster.export())();
  Object.assign(passwords, { gone: laptop.passwordOf("gone"), old: laptop.passwordOf("patroni") });
  cluster.write("patroni");
  await laptop.ends(0, "up", "--yes", "--new-password", "patroni");
  passwords.present = laptop.passwordOf("patroni");
  await cluster.etcdctl("user", "delete", "by-hand");
  authRevision = await cluster.authRevision();
});
afterAll(() => cluster.end());

async function expectPresentLogins(): Promise<void> {
  expect(await cluster.admits("gone", passwords.gone)).toBe(false);
  expect(await cluster.admits("patroni", passwords.old)).toBe(false);
  expect(await cluster.admits("patroni", passwords.present)).toBe(true);
  expect(await cluster.authRevision()).toBeGreaterThanOrEqual(authRevision - 1);
}

test("an export of the replaced password writes nothing", async () => {
  expect(await colleague.ends(1, "export", "patroni")).toMatch(/nothing was written.*--new-password patroni/);
  expect(() => colleague.exported("patroni")).toThrow("ENOENT");
});

test("a restore on another machine keeps the users of the running cluster, and names each difference", async () => {
  const printed = await colleague.ends(0, "restore", "--yes");
  expect(printed).toMatch(/by-hand is only in the backup.*gone is only in the backup.*patroni has another password/);
  expect(printed).toContain("--auth-from-backup");
  await expectPresentLogins();
  expect(await cluster.admits("by-hand", "first")).toBe(false);
  expect(await cluster.authRevision()).toBe(authRevision);
  expect(await colleague.json("plan")).toMatchObject({ stages: [] });
});

test("those in the database of a stopped member count too, also for a file that names no user", async () => {
  cluster.writeWithoutAuth();
  onTestFinished(() => cluster.write("patroni"));
  await laptop.ends(0, "stop", "--yes");
  expect(await colleague.ends(0, "restore", "--yes", "--anew")).toContain("as the database of m0 has them");
  await expectPresentLogins();
  expect(await cluster.admits("by-hand", "first")).toBe(false);
});

test("without any data, the records give a machine that starts empty the users that quorate has created", async () => {
  const startRunner = await cluster.export("--for", "ci");
  await cluster.loseData();
  const runner = await startRunner();
  expect(() => execFileSync("grep", ["-rlE", String.raw`"hash"|JDJhJ`, runner.records])).toThrow("Command failed");
  await runner.ends(0, "restore", "--yes", "--anew");
  await expectPresentLogins();
  expect(await cluster.admits("by-hand", "first")).toBe(true);
  await colleague.ends(0, "up", "--yes");
  await expectPresentLogins();
});

test("--auth-from-backup takes the backup's, and the auth revision still rises", async () => {
  const before = await cluster.authRevision();
  const printed = await colleague.ends(0, "restore", "--yes", "--anew", "--auth-from-backup");
  expect(printed).toMatch(/gone comes back.*patroni gets the password of the backup again/);
  expect(await cluster.admits("gone", passwords.gone)).toBe(true);
  expect(await cluster.admits("patroni", passwords.old)).toBe(true);
  expect(await cluster.authRevision()).toBeGreaterThan(before);
  expect(await laptop.ends(1, "export", "patroni")).toContain("etcd has another password for patroni");
});

test("another cluster's data brings its own users", async () => {
  const other = new SharedMember();
  onTestFinished(() => other.end());
  await other.start("stranger");
  const snapshot = `${other.laptop.folder}/other.db`;
  await other.etcdctl("snapshot", "save", snapshot);
  cluster.write("patroni");
  expect(await laptop.ends(0, "restore", "--yes", "--anew", "--snapshot", snapshot)).toContain("another cluster's");
  expect(await cluster.admits("stranger", other.laptop.passwordOf("stranger"))).toBe(true);
  expect(await cluster.admits("gone", passwords.gone)).toBe(false);
});
