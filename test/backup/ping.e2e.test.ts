/** `backup.ping`, from a timer's command and from `quorate serve`. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { openWorld } from "../../src/world/open.ts";
import { said } from "../support/ended.ts";
import { startReceiver } from "../monitor/receiver.ts";
import { eventually, startMonitor } from "../monitor/started.ts";
import { backupsOf, startBackupSite } from "./site.ts";

const site = await startBackupSite();
afterAll(() => site.leave());

async function receiverOfTest() {
  const receiver = await startReceiver();
  onTestFinished(receiver.close);
  return receiver;
}

test("each scheduled run with a current backup sends it, and a backup by hand does not", async () => {
  const receiver = await receiverOfTest();
  site.writeFile({ backup: { to: ["good"], every: "1d", ping: receiver.url } });
  await site.prints(0, "sent the ping", "backup", "--if-due");
  expect(await site.json("backup", "--if-due")).toMatchObject({ ping: { sent: true } });
  await site.must("backup");
  expect(receiver.pings).toBe(2);
});

test("a run that misses a location sends none, until that location has the backup", async () => {
  const receiver = await receiverOfTest();
  writeFileSync(site.at("disk"), "");
  site.writeFile({ backup: { to: ["first", "disk/second"], every: "1d", ping: receiver.url } });
  await site.prints(3, "The ping was not sent", "backup", "--if-due");
  await site.prints(3, "The ping was not sent", "backup", "--if-due");
  expect(receiver.pings).toBe(0);
  rmSync(site.at("disk"));
  await site.must("backup", "--if-due");
  expect(receiver.pings).toBe(1);
});

test("a ping that cannot be sent is reported without its URL, also with --quiet, and the backup stays", async () => {
  const receiver = await startReceiver();
  receiver.close();
  site.writeFile({ backup: { to: ["unheard"], every: "1d", ping: receiver.url } });
  const ended = await site.prints(3, "The ping was not sent: ECONNREFUSED", "backup", "--if-due", "--quiet");
  expect(said(ended)).not.toContain("secret-path");
  site.writeFile({ backup: { to: ["unheard"], every: "1d", ping: "${NO_SUCH_PING}" } });
  await site.prints(3, "the environment variable NO_SUCH_PING is not set", "backup", "--if-due");
  expect((await backupsOf(site)).backups).toHaveLength(1);
});

test("a failed run sends none, and neither a journal nor a backup has the URL", async () => {
  const receiver = await receiverOfTest();
  site.writeFile({ backup: { to: ["failing"], every: "1s", ping: receiver.url } });
  await site.must("stop", "--yes");
  await site.prints(1, "", "backup", "--if-due");
  expect(receiver.pings).toBe(0);
  await site.must("up", "--yes");
  await site.must("backup");
  const found = execFileSync("grep", ["-rlF", "secret-path", "."], { cwd: site.folder, encoding: "utf8" });
  expect(found).toBe("./cluster.yaml\n");
  const journals = readdirSync(site.at(".quorate/trial/runs")).map((name) => site.at(".quorate/trial/runs", name));
  expect(journals.some((path) => readFileSync(path, "utf8").includes("QUORATE_BACKUP_PING"))).toBe(true);
  const [backup = ""] = readdirSync(site.at("failing/backups"));
  const part = readdirSync(site.at("failing/backups", backup)).find((name) => name.startsWith("context")) ?? "";
  const context = execFileSync("gzip", ["-dcf", site.at("failing/backups", backup, part)], { encoding: "utf8" });
  expect(JSON.parse(context).clusterFile).toContain("${QUORATE_BACKUP_PING}");
});

test("serve sends none after a backup that misses a location, and sends it after the copy", async () => {
  const receiver = await receiverOfTest();
  writeFileSync(site.at("mount"), "");
  site.writeFile({ backup: { to: ["served", "mount/served"], every: "1d", ping: receiver.url } });
  const monitor = await startMonitor(site.at("."), openWorld, { pace: { api: "200ms", hosts: "2s", standby: "1s" } });
  onTestFinished(() => monitor.close());
  await eventually(() => monitor.state().schedules.find(({ job }) => job === "backup")?.last?.ok).toBe(false);
  await monitor.observeMore();
  expect(receiver.pings).toBe(0);
  rmSync(site.at("mount"));
  await eventually(() => receiver.pings).toBeGreaterThan(0);
  expect(monitor.lines.join("\n")).not.toContain("secret-path");
});
