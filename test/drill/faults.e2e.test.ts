/** A freeze, a loss and a stale proxy on real members of this machine. The last tests use the histories of the first. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { DrillReport } from "../../src/index.ts";
import { fileContext } from "../../src/jobs/connect/file-context.ts";
import { drill } from "../../src/jobs/drill/drill.ts";
import type { History } from "../../src/jobs/drill/history.ts";
import { demandDescribed } from "../cli/output.ts";
import { said } from "../support/ended.ts";
import { until } from "../support/until.ts";
import { clientOptions } from "../workload/child.ts";
import { randomFrom } from "../workload/model-history.ts";
import { mutations } from "../workload/mutations.ts";
import { byPorcupine, byQuorate, historiesIn, needPorcupine } from "./porcupine.ts";
import { staleProxy } from "./stale-proxy.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { pidsWith } from "../support/processes.ts";

needPorcupine();
const cluster = new LocalCluster("3.6.16");
beforeAll(() => cluster.start());
afterAll(() => cluster.leave());

const consent = ["--yes", "--name", "trial"];
const recorded: History[] = [];
const lastReport = async () => (await cluster.json<{ drills: DrillReport[] }>("drills")).drills[0]!;
const keptIn = ({ promises = [] }: DrillReport) => promises.filter(({ isKept }) => isKept).map(({ id }) => id);

async function held(...args: string[]) {
  const { stdout } = await cluster.must("drill", ...args, ...consent, "--json", "--history", "history.jsonl");
  demandDescribed(["drill"], stdout);
  recorded.push(...historiesIn(join(cluster.folder, "history.jsonl")));
  return lastReport();
}

test("a frozen leader is replaced, and reads wait for it when it wakes", async () => {
  const leader = await cluster.nameOf("leader");
  const report = await held("freeze-leader", "--html", "report.html");
  expect(report).toMatchObject({ verdict: "held", member: leader });
  expect(keptIn(report)).toEqual(expect.arrayContaining(["new-leader", "no-stale-read"]));
  expect(await cluster.nameOf("leader")).not.toBe(leader);
  expect(readFileSync(join(cluster.folder, "report.html"), "utf8")).toContain(`freeze-leader on ${leader}`);
});

test("lost data is rebuilt by healing's job after a tested backup, and the old data is removed", async () => {
  await cluster.etcdctl("put", "kept", "by the owner");
  const member = await cluster.nameOf("follower");
  const idOf = async () => (await cluster.members()).find((one) => one.member === member)?.memberId;
  const before = await idOf();
  const report = await held("lose-data", "--member", member);
  expect(keptIn(report)).toEqual(expect.arrayContaining(["rebuilt", "same-data"]));
  expect(report.timeline?.marks.map(({ kind }) => kind)).toEqual(expect.arrayContaining(["fault", "repair"]));
  expect(await idOf()).not.toBe(before);
  expect((await cluster.etcdctl("member", "list")).match(/started.*false$/gm)).toHaveLength(3);
  expect(await cluster.etcdctl("get", "", "--prefix")).toBe("kept\nby the owner\n");
  expect(readdirSync(dirname(cluster.dataOf(member))).filter((name) => name.includes("aside"))).toEqual([]);
  expect((await cluster.must("backups")).stdout).toMatch(/^0001-.* \d+\w+ ago /m);
});

/** The processes that wait to end a drill's fault on this member. */
const awaitingUndo = (member: string) => pidsWith(cluster.record("members", member, "state", "drill", "await"));

test("the host of a killed drill does not put old data back in the middle of another repair", async () => {
  const member = await cluster.nameOf("follower");
  // Right before the drill's own repair would remove the member.
  const killed = await cluster.killedAt(7, "drill", "lose-data", "--member", member, ...consent);
  // Held, so that its time runs out only after the removal.
  const waiting = awaitingUndo(member);
  for (const pid of waiting) process.kill(pid, "SIGSTOP");
  expect([killed.code, waiting.length > 0], said(killed)).toEqual([255, true]);
  const removal = await cluster.killedAt(2, "recover", "--yes");
  for (const pid of waiting) process.kill(pid, "SIGCONT");
  expect(await cluster.etcdctl("member", "list"), said(removal)).not.toContain(member);
  await until(() => awaitingUndo(member).length === 0, 180_000);
  expect(existsSync(join(cluster.dataOf(member), "member"))).toBe(false);
  await cluster.must("recover", "--yes");
  const finished = await cluster.quorate("drill", ...consent);
  expect(finished.code, said(finished)).toBe(3);
  expect((await cluster.etcdctl("member", "list")).match(/started.*false$/gm)).toHaveLength(3);
}, 600_000);

test("Ctrl-C ends a freeze early, and the report says so", async () => {
  const state = join(cluster.dataOf(await cluster.nameOf("leader")), "..", "state");
  const pid = Number.parseInt(readFileSync(join(state, "etcd.pid"), "utf8"), 10);
  const isFrozen = () => /\) T /.test(readFileSync(`/proc/${pid}/stat`, "utf8"));
  const { main, folder: cwd, env } = cluster;
  const child = spawn(process.execPath, [main, "drill", "freeze-leader", ...consent], { cwd, env, stdio: "ignore" });
  const ended = once(child, "exit");
  await until(isFrozen, 90_000).finally(() => child.kill("SIGINT"));
  expect([(await ended)[0], isFrozen()]).toEqual([130, false]);
  const { verdict, findings } = await lastReport();
  expect([verdict, JSON.stringify(findings)]).toEqual(["inconclusive", expect.stringContaining("was interrupted")]);
});

const refusals = [
  ["a cut among members that share a network", ["isolate-leader"], "E_DRILL_PLACE"],
  ["the loss of a host without a spare", ["lose-host"], "E_DRILL_PLACE"],
  ["a freeze in one direction", ["freeze-leader", "--one-way"], "E_USAGE"],
  ["--all with a fault", ["kill-leader", "--all"], "E_USAGE"],
  ["a report in place of the cluster file", ["freeze-leader", "--html", "cluster.yaml"], "E_BUNDLE"],
] as const;

test("a drill that cannot run is refused, and leaves no report", async () => {
  const before = await lastReport();
  for (const [what, args, code] of refusals) {
    const ended = await cluster.quorate("drill", ...args, ...consent);
    expect([ended.code, ended.stderr], `${what}: ${said(ended)}`).toEqual([1, expect.stringContaining(code)]);
  }
  expect(await lastReport()).toEqual(before);
});

test("no data is lost when no backup can be stored", async () => {
  const file = join(cluster.folder, "cluster.yaml");
  const text = readFileSync(file, "utf8");
  writeFileSync(file, `${text}\nbackup: { to: ${file}/vault }\n`);
  const ids = (await cluster.members()).map(({ memberId }) => memberId);
  const ended = await cluster.quorate("drill", "lose-data", ...consent).finally(() => writeFileSync(file, text));
  expect(ended.code, said(ended)).toBe(3);
  const { member, findings } = await lastReport();
  expect(findings.map(({ kind }) => kind)).toEqual(["no-fault", "incomplete"]);
  expect((await cluster.members()).map(({ memberId }) => memberId)).toEqual(ids);
  expect(existsSync(join(cluster.dataOf(member), "member"))).toBe(true);
});

test("a drill is violated by a proxy that serves stale reads", async () => {
  const { endpoints, files } = clientOptions(await cluster.etcdctlVariables());
  const behind = endpoints[0]!;
  const proxy = await staleProxy(behind, files!);
  const context = fileContext("cluster.yaml", { cwd: cluster.folder, env: cluster.env, command: "test" });
  const inWorld: typeof context.inWorld = (needs, work) =>
    context.inWorld(needs, (spec, world) => {
      const member = (url: string) => world.cluster.member(url);
      const viaProxy = (url: string) =>
        url === behind ? Object.assign(member(url), { keys: () => member(proxy.url).keys() }) : member(url);
      return work(spec, { ...world, cluster: Object.create(world.cluster, { member: { value: viaProxy } }) });
    });
  const result = await drill(
    { ...context, inWorld },
    {
      fault: "transfer-leadership",
      name: "trial",
      onEvent: (event) => void (event.type === "drilled" && recorded.push(event.history!)),
    },
  ).finally(() => proxy.close());
  expect([result.outcome, result.drill?.verdict]).toEqual(["failed", "violated"]);
  expect(result.drill?.promises?.filter(({ isKept }) => !isKept).map(({ id }) => id)).toEqual(["linearizable"]);
});

test("porcupine agrees about the recorded histories", () => {
  expect(byPorcupine(recorded)).toEqual(["Ok", "Ok", "Illegal"]);
  expect(byQuorate(recorded)).toEqual(["Ok", "Ok", "Illegal"]);
});

test("porcupine agrees about 50 mutated histories, and 10 harmless changes", () => {
  const random = randomFrom(56);
  const pick = <T>(list: readonly T[]) => list[Math.floor(random() * list.length)];
  const ofAnswers = mutations.filter(({ name }) => !/watcher|version of a key|unknown outcome/.test(name));
  const sound = recorded.slice(0, 2);
  const mutated = Array.from({ length: 200 }, (_, index) => index)
    .flatMap((index) => ofAnswers[index % ofAnswers.length]!.apply(pick(sound)!, pick) ?? [])
    .slice(0, 50);
  const slower = <T extends { returned: number }>(one: T) => ({ ...one, returned: one.returned + 50 * random() });
  const harmless = Array.from({ length: 10 }, () => pick(sound)!).map((history) => ({
    ...history,
    writes: history.writes.map(slower),
    reads: history.reads.filter(() => random() < 0.9).map(slower),
  }));
  const expected = [...Array<string>(50).fill("Illegal"), ...Array<string>(10).fill("Ok")];
  expect(byQuorate([...mutated, ...harmless])).toEqual(expected);
  expect(byPorcupine([...mutated, ...harmless])).toEqual(expected);
});
