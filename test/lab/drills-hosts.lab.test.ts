/** Every drill on the tutorial's three hosts, and what a drill notices or refuses there. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { demandDescribed } from "../cli/output.ts";
import { byPorcupine, historiesIn, needPorcupine } from "../drill/porcupine.ts";
import { until } from "../support/until.ts";
import { leadBy, nothingToDo, voters } from "./change.ts";
import { allHeld, eventsIn, expectNoTraces, tracesOn, verdictsIn } from "./drill-traces.ts";
import { project } from "./folders.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

needPorcupine();
let lab: Lab;
let operator: Operator;
beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
  const up = await operator.quorate(["up", "--yes"]);
  expect(up.code, said(up)).toBe(0);
});
afterAll(() => lab.destroy());

const drill = (...args: string[]) =>
  operator.quorate(["drill", ...args, "--yes", "--name", "lab", "--json"], { timeout: 900_000 });
const rulesOf = () => Promise.all(lab.hosts.map((host) => host.must("nft list ruleset")));

test("all drills hold, porcupine agrees, and the owner's rules stay", async () => {
  const own = "table inet own { chain in { type filter hook input priority 0; tcp dport 9 drop; }; }";
  for (const host of lab.hosts) await host.must(`echo '${own}' | nft -f -`);
  const rules = await rulesOf();
  const ended = await drill("--all", "--history", "history.jsonl", "--html", "report.html");
  expect(verdictsIn(ended.stdout), ended.stderr).toEqual(allHeld);
  expect(ended.code).toBe(0);
  demandDescribed(["drill"], ended.stdout);
  expect(byPorcupine(historiesIn(join(operator.folder, "history.jsonl")))).toEqual(allHeld.map(() => "Ok"));
  expect(eventsIn(ended.stdout).flatMap(({ advice = [] }) => advice)).not.toContainEqual(
    expect.stringContaining("pre-vote"),
  );
  expect(await rulesOf()).toEqual(rules);
  await expectNoTraces(lab.hosts);
  expect(await voters(operator)).toEqual(lab.hosts.map(({ name }) => name));
  await nothingToDo(operator);
  mkdirSync(join(project, ".cache/screenshots"), { recursive: true });
  copyFileSync(join(operator.folder, "report.html"), join(project, ".cache/screenshots/drills.html"));
}, 1_200_000);

test("a cut in one direction leaves the peers' way to the member open, and clients and SSH in both", async () => {
  await leadBy(operator, "etcd-host0");
  const [peer, member] = [lab.host("etcd-host0"), lab.host("etcd-host1")];
  const dial = (from: typeof peer, to: typeof peer, port: number) =>
    from.exec(`timeout 1 bash -c '</dev/tcp/${to.address}/${port}'`).then(({ code }) => code === 0);
  const drilled = drill("isolate-follower", "--one-way", "--member", member.name);
  await until(async () => (await tracesOn([member])).includes("table inet quorate"), 120_000);
  const ways = await Promise.all([
    dial(member, peer, 2380),
    dial(peer, member, 2380),
    dial(peer, member, 2379),
    dial(member, peer, 2379),
    dial(peer, member, 22),
  ]);
  expect(verdictsIn((await drilled).stdout)).toEqual(["isolate-follower one way: held"]);
  expect(ways).toEqual([false, true, true, true, true]);
});

test("a host without nft is told so, and nothing happens", async () => {
  await leadBy(operator, "etcd-host0");
  const host = lab.host("etcd-host0");
  await host.must("mv /usr/sbin/nft /usr/sbin/nft.away");
  const ended = await drill("isolate-leader").finally(() => host.must("mv /usr/sbin/nft.away /usr/sbin/nft"));
  expect([ended.code, ended.stdout]).toEqual([1, expect.stringMatching(/E_DRILL_PLACE.*has no nft/)]);
  expect(eventsIn(ended.stdout, "run-started")).toEqual([]);
});

test("the failure of a second member ends a freeze at once, and the drill is inconclusive", async () => {
  const text = readFileSync(operator.file, "utf8");
  // With this election timeout, the freeze would last 25 s.
  writeFileSync(operator.file, text.replace("3.5.30", "3.5.30, settings: { election-timeout: 5000, pre-vote: false }"));
  expect((await operator.quorate(["up", "--yes"])).code).toBe(0);
  await leadBy(operator, "etcd-host0");
  const [leader, second] = [lab.host("etcd-host0"), lab.host("etcd-host2")];
  const drilled = drill("freeze-leader");
  await until(async () => /^T/m.test(await tracesOn([leader])), 120_000);
  await second.must("systemctl kill --signal=KILL etcd");
  const ended = await drilled;
  const [report] = eventsIn(ended.stdout);
  expect([ended.code, report?.verdict], said(ended)).toEqual([3, "inconclusive"]);
  expect(report?.findings).toContainEqual({
    kind: "second-failure",
    count: 1,
    examples: ["etcd-host2 stopped answering"],
  });
  const fault = report?.timeline?.marks.find(({ kind }) => kind === "fault");
  expect(fault!.to! - fault!.from).toBeLessThan(25_000);
  await expectNoTraces(lab.hosts);
  writeFileSync(operator.file, text.replace("3.5.30", "3.5.30, settings: { pre-vote: false }"));
}, 600_000);

test("a member without pre-vote is noticed, and so is the election at its return", async () => {
  expect((await operator.quorate(["up", "--yes"])).code).toBe(0);
  const ended = await drill("isolate-follower");
  const [report] = eventsIn(ended.stdout);
  expect(verdictsIn(ended.stdout), said(ended)).toEqual(["isolate-follower: held"]);
  expect(report?.notes).toContainEqual(expect.stringContaining(`an election followed the return of ${report?.member}`));
  expect(report?.advice).toContainEqual(expect.stringContaining("turn pre-vote on"));
}, 600_000);
