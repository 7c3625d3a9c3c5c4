/** What `--data-dir` makes of folders that are sound, in use, or none of etcd's. */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { accessToFiles } from "../../src/engine/diagnosis/evidence/access.ts";
import { examineData } from "../../src/jobs/doctor/examine-data.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";

let etcd: RealEtcd;
let data: string;
let header: { revision: number };
let whileRunning: { pid: number | undefined; lockedBy: number | undefined; findings: string[] };

async function findingsIn(path: string): Promise<string[]> {
  const { member, source } = await examineData(path);
  const { findings } = diagnose({ at: 0, access: accessToFiles, sources: [source], members: [member] });
  return findings.map(({ id, certainty }) => `${id} ${certainty}`);
}

beforeAll(async () => {
  etcd = await realEtcd({ version: "3.5.30", tls: false });
  const [member] = etcd.members;
  data = member?.dataDir ?? "";
  ({ header } = JSON.parse((await etcd.etcdctl("put", "a", "1", "-w", "json")).stdout) as { header: typeof header });
  const { lockedBy } = (await examineData(data)).member.data;
  whileRunning = { pid: member?.pid, lockedBy, findings: await findingsIn(data) };
  await member?.stop();
});
afterAll(() => etcd.remove());

function copyOfData(name: string): string {
  cpSync(data, join(etcd.folder, name), { recursive: true });
  return join(etcd.folder, name);
}

test("finds the process of a running member, and no damage", () => {
  expect(whileRunning.lockedBy).toBe(whileRunning.pid);
  expect(whileRunning.findings).toEqual([]);
});

test.each(["", "member", "member/snap"])("reads a sound folder by its part %j, and changes nothing", async (part) => {
  const digests = (): string =>
    execFileSync("find", [data, "-type", "f", "-printf", "%T@ ", "-exec", "cksum", "{}", ";"], { encoding: "utf8" });
  const before = digests();
  const { member, source } = await examineData(join(data, part));
  expect(source.state).toBe("read");
  expect(member).toMatchObject({
    name: "m1",
    data: { path: data, files: { database: { revision: header.revision } } },
  });
  expect(member.data.files?.damage).toBeUndefined();
  expect(digests()).toBe(before);
});

test("says of a folder without a log that the log may be elsewhere", async () => {
  const copy = copyOfData("no-log");
  rmSync(join(copy, "member", "wal"), { recursive: true });
  expect(await findingsIn(copy)).toEqual(["damaged-log possible"]);
});

test("does not open a pipe in the place of the database", async () => {
  const database = join(copyOfData("pipe"), "member", "snap", "db");
  rmSync(database);
  execFileSync("mkfifo", [database]);
  expect(await findingsIn(join(etcd.folder, "pipe"))).toEqual(["damaged-database certain"]);
});

test("reports what is no data folder as a source that failed", async () => {
  const at = (...names: string[]): string => join(etcd.folder, "other", ...names);
  mkdirSync(at("empty"), { recursive: true });
  writeFileSync(at("file"), "text");
  const examined = await Promise.all([at("absent"), at("empty"), at("file"), at()].map(examineData));
  expect(examined.map(({ source }) => `${source.state}: ${source.why}`)).toEqual([
    "failed: there is no such directory",
    "failed: the directory is empty",
    "failed: it is not a directory",
    "failed: it has neither member/wal nor member/snap/db",
  ]);
});
