/**
 * `quorate backup` and `quorate backups`, as an operator uses them.
 * @module-tag promise/backup
 */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { readlink } from "node:fs/promises";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { afterAll, expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { until } from "../support/until.ts";
import { backupsOf, startBackupSite } from "./site.ts";

const site = await startBackupSite();
afterAll(() => site.leave());
const identity = await generateX25519Identity();
const recipient = await identityToRecipient(identity);
writeFileSync(site.at("identity"), identity);

function filesIn(folder: string): string[] {
  try {
    return readdirSync(site.at(folder), { recursive: true, encoding: "utf8" });
  } catch {
    return [];
  }
}

test("without configuration, a backup is stored, proven and listed", async () => {
  expect(await site.atTerminal(["backup"], "")).toMatch(/snapshot from only +█.*restore-tested.*new signing key/s);
  expect((await site.must("backups")).stdout).toMatch(
    /^0001-\S+ +\d+\w +[\d.]+ \w+ +1 +\d+\w ago +[\d.]+ m?s +\d+\w +1$/m,
  );
  expect(statSync(site.at(".quorate/trial/signing/key.pem")).mode & 0o777).toBe(0o600);
  await site.prints(1, "does not say how often", "backup", "--if-due");
  await site.prints(1, "unknown option '--dry-run'", "backup", "--dry-run");
});

test("what is overdue is in status, advise and the exit code, and --if-due catches up", async () => {
  site.writeFile({ backup: { to: ["due"], every: "1d" } });
  await site.prints(3, "Backup overdue", "status");
  await site.prints(3, "backup-overdue", "advise", "--json");
  await site.prints(0, "stored in", "backup", "--if-due", "--no-verify");
  await site.prints(3, "is restore-tested", "backups");
  await site.prints(0, "No backup is due, but a test restore", "backup", "--if-due");
  await site.prints(0, "No backup is due.", "backup", "--if-due");
  expect((await backupsOf(site)).backups).toHaveLength(1);
  await site.prints(0, "provenAt", "status", "--json");
  await site.prints(0, "OnUnitInactiveSec=300s", "backup", "schedule", "--dry-run", "--json");
  await site.prints(0, "last proven", "backup", "prune", "--json");
});

test("the nightly backup stays in every location, whatever is taken by hand", async () => {
  site.writeFile({
    backup: { to: ["near", { url: "far", keep: { daily: 30 } }], at: "02:00", keep: { daily: 7 }, verify: false },
  });
  for (const flags of [["--if-due"], ["--allow-stale"], ["--pin", "mistake"], []]) await site.must("backup", ...flags);
  const { backups } = await backupsOf(site);
  expect(backups.map(({ extra }) => extra)).toEqual([true, true, true, undefined]);
  expect(backups.map(({ copies }) => copies.length)).toEqual([2, 2, 2, 2]);
  await site.prints(0, "recent extra, daily extra", "backup", "prune", "--dry-run");
});

test("without a schedule, only --pin and --allow-stale make a backup extra", async () => {
  site.writeFile({ backup: { to: ["plain"], keep: { last: 1 }, verify: false } });
  for (const flags of [[], [], ["--allow-stale"], ["--pin", "mistake"]]) await site.must("backup", ...flags);
  expect((await backupsOf(site)).backups.map(({ name }) => name.slice(0, 4))).toEqual(["0004", "0003", "0002"]);
});

test("the example CronJob's backup is a regular one, and one by hand with its file is extra", async () => {
  const example = readFileSync(new URL("../../examples/kubernetes/backup-cronjob.yaml", import.meta.url), "utf8");
  const [configMap, , cronJob] = parseAllDocuments(example).map((document) => document.toJS());
  const args: string[] = cronJob.spec.jobTemplate.spec.template.spec.containers[0].args;
  site.writeFile({ backup: { ...parse(configMap.data["connection.yaml"]).backup, to: ["job"], verify: false } });
  await site.must(...args.slice(0, args.indexOf("--file")));
  await site.must("backup");
  expect((await backupsOf(site)).backups.map(({ extra }) => extra)).toEqual([true, undefined]);
});

test("each vault is reported by itself", async () => {
  site.writeFile({ backup: { to: ["identity", "good"] } });
  expect(JSON.parse((await site.prints(3, "", "backup", "--json")).stdout)).toMatchObject({
    backup: { copies: [{ vault: site.at("good"), proven: true }] },
    problems: [{ vault: site.at("identity"), code: "E_VAULT" }],
  });
  await site.prints(1, "E_VAULT", "backup", "--vault", "identity");
});

test("an encrypted backup is proven without an identity, and shows nothing of the CA or the cluster file", async () => {
  site.writeFile({
    backup: { to: ["sealed"], compress: "none", "ca-key": true, encrypt: { recipients: [recipient] } },
  });
  await site.prints(0, "restore-tested from", "backup");
  const files = filesIn("sealed").filter((path) => /\.\w+$/.test(path));
  expect(files.filter((path) => path.endsWith(".age"))).toHaveLength(3);
  for (const path of files)
    expect(readFileSync(site.at("sealed", path), "latin1")).not.toMatch(/ca-key\.pem|allow-single|127\.0\.0\.1/);
  await site.prints(1, "E_BACKUP_KEY", "backup", "verify");
  expect((await backupsOf(site)).problems).toEqual([]);
  await site.must("backup", "verify", "1", "--identity", "identity", "--json");
});

test.each([
  ["the transfer", "killed", /\/\.snapshot/],
  ["the proof", "work", /data\/member\/wal\/0\.tmp/],
])("kill -9 during %s leaves no process, no copy of the data and no half backup", async (_, folder, sign) => {
  site.writeFile({ backup: { to: ["killed"] } });
  await site.inWorld(async (_spec, _world, member) => {
    for (let index = 0; index < 8; index += 1) await (await member.keys()).kv.put("large", randomBytes(1 << 20));
  });
  mkdirSync(site.at("work"), { recursive: true });
  const child = spawn(process.execPath, [site.main, "backup"], {
    cwd: site.folder,
    env: { ...site.env, TMPDIR: site.at("work") },
  });
  // Without a pause, so that the moment is not missed.
  for (const end = Date.now() + 120_000; Date.now() < end && !filesIn(folder).some((path) => sign.test(path)););
  child.kill("SIGKILL");
  expect(await once(child, "exit")).toEqual([null, "SIGKILL"]);
  await until(async () => {
    const folders = await Promise.all(readdirSync("/proc").map((pid) => readlink(`/proc/${pid}/cwd`).catch(() => "")));
    return readdirSync(site.at("work")).length === 0 && !folders.some((path) => path.startsWith(site.at("work")));
  });
  await site.must("backup");
  const { backups, problems } = await backupsOf(site);
  expect([readdirSync(site.at("killed/backups")).reverse(), problems]).toEqual([backups.map(({ name }) => name), []]);
});

test("destroy keeps the backups and their key, and `state export` carries the key to another machine", async () => {
  site.writeFile();
  await site.must("backup", "--no-verify");
  await site.prints(0, "backups", "destroy", "--yes", "--name", "trial");
  await site.must("state", "export", "--recipient", recipient);
  const other = ["--file", "other/cluster.yaml"];
  await site.prints(3, "E_BACKUP_SIGNATURE", "backups", "--vault", ".quorate/trial/backups", ...other);
  await site.must("state", "import", "trial-state.age", "--identity", "identity", ...other);
  expect(existsSync(site.at("other/.quorate/trial/backups"))).toBe(false);
  await site.prints(0, "restore-tested from", "backup", "verify", "--vault", ".quorate/trial/backups", ...other);
});
