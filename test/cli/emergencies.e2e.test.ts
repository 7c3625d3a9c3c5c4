/**
 * Runs the commands of docs/emergencies.md in the states for which its tables advise them, on a cluster that quorate
 * has built. etcdctl judges the result on every member. The tests build on each other.
 * @module-tag promise/advised-repairs
 */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { until } from "../support/until.ts";
import { fillQuota } from "../harness/faults.ts";
import { harm } from "../harness/harms.ts";
import { said } from "../support/ended.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { fill } from "../harness/local/data.ts";

const page = readFileSync(new URL("../../docs/emergencies.md", import.meta.url), "utf8");
const cluster = new LocalCluster("3.5.30");
const members = ["etcd-0", "etcd-1", "etcd-2"];
const blanks: Readonly<Record<string, string>> = { MEMBER: "etcd-1", PREFIX: "/kept/" };

beforeAll(async () => {
  await cluster.start({ "quota-backend-bytes": String(8 << 20) });
  await cluster.etcdctl("put", "/kept/a", "first");
  await cluster.must("backup");
});
afterAll(() => cluster.leave());

/** The commands in the row's second column, which is quorate's. Alternatives follow a semicolon, and are left out. */
function advisedFor(symptom: string): string[][] {
  const rows = page.split("\n").map((line) => line.split("|").slice(1));
  const fitting = rows.filter(([first]) => first?.includes(symptom));
  if (fitting.length !== 1) throw new Error(`emergencies.md has ${fitting.length} rows for "${symptom}"`);
  const [advice = ""] = (fitting[0]?.[1] ?? "").split(";");
  const commands = [...advice.matchAll(/`quorate ([^`]+)`/g)].map(([, words = ""]) => words.split(" "));
  if (commands.length === 0) throw new Error(`emergencies.md has no command for "${symptom}"`);
  return commands.map((words) => words.map((word) => blanks[word] ?? word));
}

/** Answers each question as a person would: with yes, and with the cluster's name where writes may be lost. */
async function expectRepairedAsAdvised(symptom: string): Promise<string> {
  let output = "";
  for (const words of advisedFor(symptom)) {
    const name = words[0] === "recover" ? ["--name", "trial"] : [];
    const ended = await cluster.quorate(...words, ...(words.includes("--dry-run") ? [] : ["--yes", ...name]));
    expect(ended.code, `quorate ${words.join(" ")}: ${said(ended)}`).toBe(0);
    output = ended.stdout + ended.stderr;
  }
  const listed = (await cluster.etcdctl("member", "list")).trim().split("\n");
  expect(
    listed
      .map((line) => line.split(", "))
      .map(([, state, name, , , learner]) => [name, state, learner])
      .sort((a, b) => a[0]!.localeCompare(b[0]!)),
  ).toEqual(members.map((name) => [name, "started", "false"]));
  await cluster.etcdctl("put", "/written", symptom);
  await until(async () => {
    const answer = await cluster.etcdctl("endpoint", "hashkv", "--write-out=json");
    const hashes = (JSON.parse(answer) as { HashKV: { hash: number } }[]).map(({ HashKV }) => HashKV.hash);
    return hashes.length === members.length && new Set(hashes).size === 1;
  });
  expect(await cluster.etcdctl("get", "/kept/a", "--print-value-only")).toBe("first\n");
  return output;
}

async function loseData(...names: readonly string[]): Promise<void> {
  for (const name of names) await cluster.stopMember(name);
  await harm(cluster, "directory removed", names);
}

test("stopped members", async () => {
  for (const name of members.slice(1)) await cluster.stopMember(name);
  await expectRepairedAsAdvised("members are stopped");
});

test("deleted keys", async () => {
  await cluster.etcdctl("del", "/kept/a");
  await expectRepairedAsAdvised("keys of another program");
});

test("a damaged database", async () => {
  await cluster.stopMember("etcd-1");
  await harm(cluster, "database overwritten", ["etcd-1"]);
  await expectRepairedAsAdvised("invalid database");
});

test("a removed member", async () => {
  const listed = (await cluster.etcdctl("member", "list")).split("\n").find((line) => line.includes(", etcd-1, "));
  // etcd refuses to remove a member for some seconds after the last one has joined.
  // A member that gets the request for its own removal may end before it answers, so the list decides.
  await until(async () => {
    await Promise.allSettled([cluster.etcdctl("member", "remove", listed?.split(",")[0] ?? "")]);
    return cluster.etcdctl("member", "list").then(
      (list) => !list.includes(", etcd-1, "),
      () => false,
    );
  });
  await until(async () => (await cluster.quorate("health")).code === 1);
  await expectRepairedAsAdvised("permanently removed");
});

test("one member's lost data, whose run prints its plan once", async () => {
  await loseData("etcd-1");
  const output = await expectRepairedAsAdvised("a member's data;");
  expect(output.match(/promote it to a voter/g), output).toHaveLength(1);
});

test("a lost quorum", async () => {
  await loseData("etcd-1", "etcd-2");
  await expectRepairedAsAdvised("the quorum is lost for good");
});

test("no member with data", async () => {
  await loseData(...members);
  await expectRepairedAsAdvised("no member has usable data");
});

// Last, since a member that joins later would replay the writes from the log, and raise the alarm again.
test("NOSPACE", async () => {
  await fillQuota(() => fill(cluster, 32, 64));
  await expectRepairedAsAdvised("database space exceeded");
  expect(await cluster.etcdctl("alarm", "list")).toBe("");
});
