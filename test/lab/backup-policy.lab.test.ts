/** A backup policy on a directory, a real sshd and a real S3 server. The tests build on each other. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import {
  appendFileSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { openWorld } from "../../src/world/open.ts";
import { backupsOf, startBackupSite } from "../backup/site.ts";
import { putBackup, storeWith } from "../backup/stores.ts";
import { eventually, startMonitor } from "../monitor/started.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { needProgram } from "../support/programs.ts";
import { startS3Server } from "../vault/s3-server.ts";
import { project } from "./folders.ts";
import { createLab, tutorialHosts } from "./lab.ts";
import { inside } from "./network.ts";

const s3 = await startS3Server();
const lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
const ssh = `#!/bin/sh\nexec ${inside(lab.name, ["/usr/bin/ssh"]).join(" ")} "$@"\n`;
writeFileSync(join(lab.folder, "ssh"), ssh, { mode: 0o700 });
for (const [name, value] of Object.entries({ ...lab.env, PATH: `${lab.folder}:${process.env["PATH"]}` }))
  vi.stubEnv(name, value);
const site = await startBackupSite();
afterAll(() => Promise.all([site.leave(), s3.stop(), lab.destroy()]));

const shell = (script: string) =>
  execFileSync("sh", ["-ec", script], { cwd: site.folder, encoding: "utf8", stdio: "pipe" });
const etcdctl = async (args: string) =>
  shell(`${(await site.must("export", "etcdctl")).stdout}\nPATH=${etcdFolder("3.5.30")}; etcdctl ${args}`);
const stored = (location: string) => readdirSync(site.at(location, "backups"));
const keygen = needProgram("age-keygen");
const recipient = shell(`${keygen} -o identity; ${keygen} -y identity`).trim();
const yearly = { at: "0 2 29 2 *", zone: "Asia/Tokyo" };

/** @returns what brings it back */
function takeAway(location: string) {
  renameSync(site.at(location), site.at("away"));
  writeFileSync(site.at(location), "");
  return () => shell(`rm ${location}; mv away ${location}`);
}

function smallDisk(name: string, size: string) {
  mkdirSync(site.at(name));
  shell(`mount -t tmpfs -o size=${size} small ${name}`);
  onTestFinished(() => void shell(`umount ${name}`));
}

test("the next tick fills a location that has missed a backup", async () => {
  site.writeFile({ backup: { ...yearly, to: ["near", "far"] } });
  await site.must("backup", "--if-due");
  const bringBack = takeAway("far");
  await site.prints(3, "E_VAULT", "backup");
  bringBack();
  await site.prints(0, "02-29 02:00 Asia/Tokyo", "backups");
  expect(await site.json("backup", "--if-due")).toMatchObject({ copied: [{ vault: site.at("far") }], problems: [] });
  expect(shell("diff -r near/backups/0002* far/backups/0002*")).toBe("");
});

test("serve fills it too, shows pins and the archive, and takes a backup at its time", async () => {
  const bringBack = takeAway("far");
  await site.prints(3, "E_VAULT", "backup");
  bringBack();
  await etcdctl("put /a archived");
  await site.must("archive", "--once");
  const monitor = await startMonitor(site.folder, openWorld);
  onTestFinished(() => monitor.close());
  const far = () => monitor.state().backups?.timelines?.[1];
  await eventually(far).toMatchObject({ backups: 3, spans: [{ backup: stored("near")[2] }] });
  await site.must("backup", "pin", "1", "first");
  await eventually(() => far()?.marks.at(-1)?.pin).toEqual({ label: "first" });
  expect(stored("near")).toHaveLength(3);
  site.writeFile({ backup: { at: "* * * * *", to: ["near", "far"] } });
  await eventually(() => far()?.backups).toBeGreaterThan(3);
});

test.each([
  ["a tick", yearly],
  ["a backup", { every: "1s" }],
])("%s fills a disk that was not mounted, before retention removes the source", async (_, schedule) => {
  shell("rm -rf local disk hidden .quorate/trial/backup-notes");
  const policy = { verify: false, keep: { last: 1 }, to: ["local", { url: "disk", keep: { last: 9 } }] };
  site.writeFile({ backup: policy });
  await site.must("backup");
  shell("mv disk unmounted");
  await site.prints(0, "is mounted there", "backup");
  shell("mv disk hidden; mv unmounted disk");
  site.writeFile({ backup: { ...schedule, ...policy } });
  if ("every" in schedule) await eventually(async () => (await backupsOf(site)).due).toBe("backup");
  await site.quorate("backup", "--if-due");
  expect(stored("disk")).toContain(stored("hidden")[0]);
});

test("a new `keep` makes room on a disk that backups have filled", async () => {
  smallDisk("full", "1m");
  site.writeFile({ backup: { to: "full", verify: false } });
  for (let taken = 0; taken < 3; taken += 1) await site.must("backup");
  expect(() => appendFileSync(site.at("full", "rest"), Buffer.alloc(1 << 20))).toThrow("ENOSPC");
  await site.prints(1, "ENOSPC", "backup");
  site.writeFile({ backup: { to: "full", verify: false, keep: { last: 1 } } });
  await site.prints(0, "removed backup 0001", "backup");
  expect(stored("full")).toEqual([expect.stringMatching(/^0004/)]);
});

test("a backup that fails names what it has removed to make room", async () => {
  smallDisk("tight", "100k");
  site.writeFile({ backup: { to: "tight", verify: false } });
  for (let taken = 0; taken < 2; taken += 1) await site.must("backup");
  expect(() => appendFileSync(site.at("tight", "rest"), Buffer.alloc(1 << 20))).toThrow("ENOSPC");
  site.writeFile({ backup: { to: "tight", verify: false, compress: "none", keep: { last: 1 } } });
  await site.prints(1, "removed backup 0001", "backup");
  expect(stored("tight")).toEqual([expect.stringMatching(/^0002/)]);
});

test("with a connection file, a location is filled while the cluster is down", async () => {
  const [endpoints, cacert, cert, key] = shell(
    `${(await site.must("export", "etcdctl")).stdout}\nprintenv ETCDCTL_ENDPOINTS ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY`,
  ).split("\n");
  function describe(...to: string[]) {
    const file = { name: "theirs", endpoints, cacert, cert, key, backup: { ...yearly, verify: false, to } };
    writeFileSync(site.at("theirs.yaml"), JSON.stringify(file));
  }
  Object.assign(site.env, { XDG_STATE_HOME: site.at("state") });
  describe("here");
  await site.must("backup", "-f", "theirs.yaml");
  describe("here", "there");
  await site.must("stop", "--yes");
  onTestFinished(async () => void (await site.must("up", "--yes")));
  await site.prints(0, "copied", "backup", "--if-due", "-f", "theirs.yaml");
  expect(shell("diff -r here there")).toBe("");
  // Without its state, the machine does not remember the cluster's ID.
  shell("rm -r state there");
  await site.prints(1, "copied", "backup", "--if-due", "-f", "theirs.yaml");
  expect(shell("diff -r here there")).toBe("");
});

test("a test restore does not begin without room, and that marks no backup as damaged", async () => {
  smallDisk("scratch", "100m");
  site.writeFile({ backup: { to: "near" } });
  const { TMPDIR } = process.env;
  Object.assign(site.env, { TMPDIR: site.at("scratch") });
  onTestFinished(() => void Object.assign(site.env, { TMPDIR }));
  await site.prints(1, "can spare only 90", "backup", "verify");
  expect((await backupsOf(site)).problems).toEqual([]);
});

test("a pin can be ended under Object Lock", async () => {
  const vault = ["--vault", `${s3.url("locking/pins")}&lock=1d`];
  await site.must("backup", "copy", "first", "--to", vault[1]!);
  expect(await site.json("backup", "unpin", "first", ...vault)).toMatchObject({ before: { label: "first" } });
  expect((await backupsOf(site, ...vault)).backups.map(({ pin }) => pin)).toEqual([undefined]);
});

test("a copy continues after kill -9, and leaves nothing else", async () => {
  const { store } = await storeWith({ to: "large", compress: "none" }, {}, site.folder);
  const name = await putBackup(store, 1, { snapshot: Buffer.alloc(200 << 20, "x") });
  const args = ["backup", "copy", "--vault", "large", "--to", "second"];
  const child = spawn(process.execPath, [join(project, "dist/cli/main.js"), ...args], {
    cwd: site.folder,
    env: site.env,
  });
  const ended = once(child, "exit");
  const folder = site.at("second", "backups", name);
  await expect
    .poll(() => existsSync(folder) && readdirSync(folder).length > 0, { interval: 2, timeout: 60_000 })
    .toBe(true);
  child.kill("SIGKILL");
  expect(await ended).toEqual([null, "SIGKILL"]);
  await site.must(...args);
  expect(shell("diff -r large second")).toBe("");
});

test("another tool's encrypted snapshot is read and restored from S3, with a word of its later changes", async () => {
  await etcdctl("put /a theirs; etcdctl snapshot save a.db; etcdctl del /a");
  shell(`gzip <a.db | ${needProgram("age")} -r ${recipient} >a.age; head -c -9 a.age >cut.age`);
  const key = "etcd 02:00/Full-00000000-00000003-1798761600.gz.age";
  await s3.client.putObject({ Bucket: "plain", Key: key, Body: readFileSync(site.at("a.age")) });
  await s3.client.putObject({ Bucket: "plain", Key: "etcd 02:00/Incr-00000004-00000009-1798761900.gz", Body: "later" });
  const snapshot = ["--snapshot", s3.url(`plain/${key}`), "--identity", "identity"];
  await site.prints(1, "--identity", "keys", "ls", "--snapshot", "a.age");
  await site.prints(1, "cut or damaged", "du", "--snapshot", "cut.age", "--identity", "identity");
  await site.prints(1, "is no object", "keys", "ls", "--snapshot", s3.url("plain/etcd"));
  await site.prints(0, "theirs", "keys", "get", "/a", ...snapshot);
  await site.prints(0, 'after revision 3 are in "Incr-00000004', "restore", "--yes", ...snapshot);
  expect(await etcdctl("get /a")).toBe("/a\ntheirs\n");
});

const copies = ["./offsite", "ssh://ops@etcd-host0/home/ops/offsite", s3.url("plain/offsite")];

test("copies need neither the cluster nor the key that decrypts", async () => {
  site.writeFile({ backup: { to: "first", encrypt: { recipients: recipient } } });
  await etcdctl("put /a pinned");
  await site.must("backup", "--pin", "before-migration");
  await etcdctl("put /b archived");
  await site.must("archive", "--once");
  await site.must("backup");
  await site.must("stop", "--yes");
  // Each kind of location is a source once, too.
  for (const [index, to] of [...copies, "back"].entries()) {
    const copied = await site.json("backup", "copy", "--vault", copies[index - 1] ?? "first", "--to", to);
    expect(copied).toMatchObject({ copied: [{ hasProof: true }, { hasPin: true, segments: 1 }], problems: [] });
  }
  expect(shell("diff -r first back")).toBe("");
  copyFileSync(site.at(".quorate/trial/signing/key.pub"), site.at("key.pub"));
});

test.each([0, 1, 2])("without the first location and the records, copy %i restores by its label", async (index) => {
  for (const lost of ["first", ".quorate", "cluster.yaml"]) rmSync(site.at(lost), { recursive: true, force: true });
  const keys = ["--signing-key", "key.pub", "--identity", "identity"];
  await site.must("restore", "before-migration", "--revision", "latest", "--vault", copies[index]!, ...keys, "--yes");
  expect(await etcdctl("get --prefix /")).toBe("/a\npinned\n/b\narchived\n");
  await site.must("stop", "--yes");
});
