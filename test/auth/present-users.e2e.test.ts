/** After a backup, the laptop removes a user and replaces a password. Each test goes on from the one before it. */
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { Colleagues, type Colleague } from "../records/colleagues.ts";
import {
  admits,
  authRevisionOf,
  exportedLogin,
  fileWithoutAuth,
  passwordOf,
  shareUsers,
  startWithUsers,
} from "./team-logins.ts";

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

const cluster = new Colleagues("3.5.30");
const laptop = cluster.founder;
const passwords = { gone: "", old: "", present: "" };
let colleague: Colleague;
let authRevision = 0;

beforeAll(async () => {
  await startWithUsers(cluster, "gone", "patroni");
  await cluster.etcdctl(["user", "add", "by-hand:first"]);
  await cluster.etcdctl(["user", "grant-role", "by-hand", "service"]);
  await cluster.etcdctl(["put", "/service/kept", "1"]);
  await laptop.ends(0, "backup");
  // This export has the passwords that are about to be outdated.
  colleague = await (await cluster.exported())();
  Object.assign(passwords, { gone: passwordOf(laptop, "gone"), old: passwordOf(laptop, "patroni") });
  await shareUsers(cluster, "patroni");
  await laptop.ends(0, "up", "--yes", "--new-password", "patroni");
  passwords.present = passwordOf(laptop, "patroni");
  await cluster.etcdctl(["user", "delete", "by-hand"]);
  authRevision = await authRevisionOf(cluster);
});
afterAll(() => cluster.leave());

async function expectPresentLogins(): Promise<void> {
  expect(await admits(cluster, "gone", passwords.gone)).toBe(false);
  expect(await admits(cluster, "patroni", passwords.old)).toBe(false);
  expect(await admits(cluster, "patroni", passwords.present)).toBe(true);
  expect(await authRevisionOf(cluster)).toBeGreaterThanOrEqual(authRevision - 1);
}

test("an export of the replaced password writes nothing", async () => {
  expect(await colleague.ends(1, "export", "patroni")).toMatch(/nothing was written.*--new-password patroni/);
  expect(() => exportedLogin(colleague, "patroni")).toThrow("ENOENT");
});

test(
  "a restore on another machine keeps the users of the running cluster, and names each difference",
  { tags: ["promise/present-users"] },
  async () => {
    const printed = await colleague.ends(0, "restore", "--yes");
    expect(printed).toMatch(/by-hand is only in the backup.*gone is only in the backup.*patroni has another password/);
    expect(printed).toContain("--auth-from-backup");
    await expectPresentLogins();
    expect(await admits(cluster, "by-hand", "first")).toBe(false);
    expect(await authRevisionOf(cluster)).toBe(authRevision);
    expect(await colleague.json("plan")).toMatchObject({ stages: [] });
  },
);

test("those in the database of a stopped member count too, also for a file that names no user", async () => {
  cluster.share(await fileWithoutAuth(cluster));
  onTestFinished(() => shareUsers(cluster, "patroni"));
  await laptop.ends(0, "stop", "--yes");
  expect(await colleague.ends(0, "restore", "--yes", "--anew")).toContain("as the database of m0 has them");
  await expectPresentLogins();
  expect(await admits(cluster, "by-hand", "first")).toBe(false);
});

test("without any data, the records give a machine that starts empty the users that quorate has created", async () => {
  const startRunner = await cluster.exported("--for", "ci");
  await laptop.ends(0, "stop", "--yes");
  rmSync(cluster.onHost(0, "data"), { recursive: true });
  const runner = await startRunner();
  expect(() => execFileSync("grep", ["-rlE", String.raw`"hash"|JDJhJ`, runner.records])).toThrow("Command failed");
  await runner.ends(0, "restore", "--yes", "--anew");
  await expectPresentLogins();
  expect(await admits(cluster, "by-hand", "first")).toBe(true);
  await colleague.ends(0, "up", "--yes");
  await expectPresentLogins();
});

test("--auth-from-backup takes the backup's, and the auth revision still rises", async () => {
  const before = await authRevisionOf(cluster);
  const printed = await colleague.ends(0, "restore", "--yes", "--anew", "--auth-from-backup");
  expect(printed).toMatch(/gone comes back.*patroni gets the password of the backup again/);
  expect(await admits(cluster, "gone", passwords.gone)).toBe(true);
  expect(await admits(cluster, "patroni", passwords.old)).toBe(true);
  expect(await authRevisionOf(cluster)).toBeGreaterThan(before);
  expect(await laptop.ends(1, "export", "patroni")).toContain("etcd has another password for patroni");
});

test("another cluster's data brings its own users", async () => {
  const other = new Colleagues("3.5.30");
  onTestFinished(() => other.leave());
  await startWithUsers(other, "stranger");
  const snapshot = `${other.founder.folder}/other.db`;
  await other.etcdctl(["snapshot", "save", snapshot]);
  await shareUsers(cluster, "patroni");
  expect(await laptop.ends(0, "restore", "--yes", "--anew", "--snapshot", snapshot)).toContain("another cluster's");
  expect(await admits(cluster, "stranger", passwordOf(other.founder, "stranger"))).toBe(true);
  expect(await admits(cluster, "gone", passwords.gone)).toBe(false);
});
