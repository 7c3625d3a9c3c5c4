/** `quorate keys` and its neighbours on a real etcd, which etcdctl writes to. The tests build on each other. */
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { startBackupSite } from "../backup/site.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { smallDisk } from "../support/small-disk.ts";
import type { LocalCluster } from "../harness/local/cluster.ts";

let site: LocalCluster;
let variables: string;

beforeAll(async () => {
  site = await startBackupSite();
  variables = await site.etcdctlVariables();
});
afterAll(() => site.leave());

const etcdctl = (words: string) =>
  execFileSync("sh", ["-c", `${variables}${etcdFolder("3.5.30")}/etcdctl ${words}`], {
    cwd: site.folder,
    encoding: "utf8",
    stdio: "pipe",
  }).trim();
const output = async (words: string) => (await site.must(...words.split(" "))).stdout;

async function historyOf(words: string) {
  const lines = (await output(`${words} --json`)).trim().split("\n");
  return lines.map((line) => `${JSON.parse(line).change} ${JSON.parse(line).revision}`);
}

test("without a backup, a deletion is shown and undone", async () => {
  etcdctl("put /app/a 1");
  etcdctl("del /app/a");
  expect(await historyOf("keys history /app/a")).toEqual(["created 2", "deleted 3", "end 3"]);
  await output("keys undelete --prefix /app/ --yes");
  expect(etcdctl("get /app/a --print-value-only")).toBe("1");
});

test("the running cluster is the default, and --from names another source", async () => {
  await output("backup");
  etcdctl("put /app/a 2");
  etcdctl("snapshot save a.db");
  etcdctl("put /app/a 3");
  expect(await output("keys get /app/a")).toBe("3");
  expect(await output("keys get /app/a --from a.db")).toBe("2");
  expect(await output("keys get /app/a --from latest")).toBe("1");
  expect(await output("keys get /app/a --from .quorate/trial/backups")).toBe("1");
  await site.prints(2, "/app/a", "keys", "diff");
});

test("a history joins the backup to the present, across a compaction", async () => {
  etcdctl("compact --physical 5");
  etcdctl("del /app/a");
  expect((await historyOf("keys history /app/a")).join(", ")).toBe(
    "created 2, deleted 3, created 4, changed 5, compacted 5, changed 6, deleted 7, end 7",
  );
  await site.prints(
    0,
    "`quorate keys history /app/a` reaches the present",
    "keys",
    "history",
    "/app/a",
    "--from",
    "latest",
  );
});

test("a history that is read without a cluster advises no command", () => {
  const words = ["keys", "history", "/app/a", "--from", "./backups", "--signing-key", "signing/key.pem"];
  const options = { cwd: site.at(".quorate/trial"), env: site.env, encoding: "utf8" } as const;
  const { stdout, stderr } = spawnSync(process.execPath, [site.main, ...words], options);
  expect(stdout + stderr).toContain("The cluster may have gone on");
  expect(stdout + stderr).not.toContain("`quorate");
});

test.each([
  ["keys history /app/a", "a snapshot with the history needs"],
  ["keys get /app/a --from latest", "reading backup 0001"],
])("%s does not fill the disk of TMPDIR", async (words, subject) => {
  const disk = await smallDisk(16 << 10);
  onTestFinished(() => disk.unmount());
  const options = { cwd: site.folder, env: { ...site.env, TMPDIR: disk.path }, encoding: "utf8" } as const;
  const { stderr } = spawnSync(process.execPath, [site.main, ...words.split(" ")], options);
  expect(stderr).toContain("E_NO_SPACE");
  expect(stderr).toContain(subject);
});

test("keys are restored from a file, and never without a prefix", async () => {
  await site.prints(1, "--prefix is missing", "keys", "restore", "--yes");
  await output("keys restore --prefix /app/ --from a.db --yes");
  expect(etcdctl("get /app/a --print-value-only")).toBe("2");
});

test("a followed log shows the restart of all members, and no line twice", async () => {
  const child = spawn(process.execPath, [site.main, "logs", "only", "--follow"], { cwd: site.folder, env: site.env });
  onTestFinished(() => void child.kill());
  let log = "";
  child.stdout.on("data", (chunk) => (log += chunk));
  const starts = () => log.split("starting an etcd server").length - 1;
  await expect.poll(starts, { timeout: 60_000 }).toBe(1);
  await output("restart --all --accept-downtime --yes");
  await expect.poll(starts, { timeout: 60_000 }).toBe(2);
  const lines = log.trim().split("\n");
  expect(new Set(lines).size).toBe(lines.length);
});

test("a log can be limited to its last lines", async () => {
  expect((await output("logs only --tail 2")).trim().split("\n")).toHaveLength(2);
});

test("status has a line for each file, also for one that is missing", async () => {
  const { stdout } = await site.prints(1, "", "status", "none.yaml", ".");
  expect(stdout).toMatch(/^✗ none.yaml +not examined: .*\n✓ cluster.yaml +trial is healthy.*\n$/);
  expect(await site.json("status", "none.yaml", ".")).toMatchObject({
    clusters: [{ problems: [{ code: "E_NO_FILE" }] }, { file: "cluster.yaml", cluster: "trial" }],
  });
});

test("a history leaves out the backups of another history", async () => {
  await output("restore --yes");
  await site.prints(0, "does not continue backup 0001", "keys", "history", "/app/a");
  expect((await historyOf("keys history /app/a")).at(-2)).toMatch(/^compacted \d{13,}$/);
});
