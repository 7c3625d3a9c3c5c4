/** The unfinished repairs of each release, and its records of drills, healing, stops and diagnoses. */
import { existsSync, readFileSync } from "node:fs";
import { expect } from "vitest";
import type { History } from "../../src/jobs/drill/history.ts";
import { judge } from "../../src/jobs/drill/oracle/judge.ts";
import { healthLines } from "../cli/quorate.ts";
import { said, type Ended } from "../support/ended.ts";
import { recover } from "../recovery/local-recovery.ts";
import type { Opened } from "./opened.ts";
import { isFrom } from "./releases.ts";
import { servedState } from "./served-state.ts";
import { testsOf } from "./writers.ts";

const tags = { tags: ["promise/stored-data"] };
const ofOne = testsOf("one-member", tags);
const ofThree = testsOf("three-members", tags);
const records = ".quorate/trial";
const state = `${records}/members/etcd-0/state`;
const withoutEtcd = true;

interface KilledRestore {
  readonly restore: readonly string[];
  readonly backedUp: unknown;
  readonly before: unknown;
}

ofOne<KilledRestore>(
  "restore-killed",
  "its restore that was killed after it replaced data is finished",
  { only: ["dc419e5", "3ee41af", "3c503d9"], gate: ["dc419e5", "3ee41af"] },
  async (cluster) => {
    await cluster.must(...cluster.facts.restore);
    expect(await cluster.content()).toEqual(cluster.facts.backedUp);
    await cluster.must("plan");
  },
);

ofOne<KilledRestore>(
  "restore-killed",
  "such a restore is undone",
  { only: ["1b0bec2", "3c503d9"], gate: ["1b0bec2"] },
  async (cluster) => {
    expect(cluster.has(`${state}/restore.before.json`)).toBe(true);
    await cluster.must("restore", "--undo", "--yes");
    expect(await cluster.content()).toEqual(cluster.facts.before);
  },
);

ofOne("backed-up", "its rehearsal stays listed beside today's", { only: ["5bd26f2"] }, async (cluster) => {
  const { rehearsals } = cluster.printed<{ rehearsals: object[] }>("backups");
  expect(rehearsals).toMatchObject([{ repair: "restore", wouldWork: true }]);
  await cluster.must("recover", "--rehearse");
  expect(await cluster.json("backups")).toMatchObject({ rehearsals });
});

ofThree<{ content: unknown }>(
  "recovery-killed",
  "its recovery that was killed after it removed the other members is finished",
  { only: ["dc419e5", "3ee41af"], gate: ["3ee41af"] },
  async (cluster) => {
    if (isFrom("3ee41af", cluster.release))
      expect(cluster.parsed(`${state}/recovery.json`)).toMatchObject({ format: 2 });
    await cluster.must(...recover);
    expect(await cluster.content()).toEqual(cluster.facts.content);
    await cluster.must("plan");
  },
);

// That release bumps the revision and lets the members join behind the fence.
ofThree<{ content: unknown }>(
  "recovery-fenced",
  "its recovery that was left behind the fence, before its bump, is finished",
  { gate: [] },
  async (cluster) => {
    expect(await cluster.must("recover", "--yes")).toContain("It is continued.");
    expect(await cluster.content()).toEqual(cluster.facts.content);
    const early = await cluster.execute("etcdctl", [...cluster.target(), "get", "/app/kept", "--rev", "2"]);
    expect(early.stderr).toContain("compacted");
    await cluster.must("plan");
  },
);

async function expectSameDrill(cluster: Opened<{ run: string }>): Promise<void> {
  const { run } = cluster.facts;
  expect(await cluster.json("drills", run)).toMatchObject(cluster.printed<object>(`drills ${run}`));
  await cluster.quorate("drills", run, "--html", "report.html");
  expect(cluster.read("report.html")).toContain("transfer-leadership");
}

ofThree<{ run: string }>(
  "drilled",
  "its drill is listed, reported and judged alike",
  { withoutEtcd },
  async (cluster) => {
    const { drills } = cluster.printed<{ drills: object[] }>("drills");
    expect(drills).toHaveLength(1);
    expect(await cluster.json("drills")).toMatchObject({ drills });
    await expectSameDrill(cluster);
    if (!isFrom("5bd26f2", cluster.release)) return;
    const history = cluster.parsed<History>("history.json");
    expect(history.writes.length).toBeGreaterThan(0);
    expect(judge(history)).toMatchObject(cluster.parsed<object>("verdict.json"));
  },
);

ofThree<{ run: string }>(
  "drilled",
  "its drill outlasts one of today's",
  { only: ["1b0bec2"], gate: [] },
  async (cluster) => {
    await cluster.quorate("drill", "transfer-leadership", "--yes", "--name", "trial");
    expect((await cluster.json<{ drills: object[] }>("drills")).drills).toHaveLength(2);
    await expectSameDrill(cluster);
  },
);

ofThree<{ actionsToday: number }>(
  "healed",
  "its incident, repair, pause and last valid cluster file outlast the update of serve",
  { only: ["1b0bec2", "3c503d9"], gate: ["1b0bec2"] },
  async (cluster) => {
    expect(cluster.facts.actionsToday).toBe(1);
    const { by, at, until } = cluster.parsed<Record<string, unknown>>(`${records}/paused.json`);
    const file = cluster.read("cluster.yaml");
    cluster.write("cluster.yaml", `${file}no-such-field: 1\n`);
    await cluster.whileServing(async (url) => {
      await expect
        .poll(() => servedState(url, cluster.folder), { timeout: 180_000, interval: 500 })
        .toMatchObject({
          fileProblems: [expect.anything()],
          members: [{ name: "etcd-0" }, { name: "etcd-1" }, { name: "etcd-2" }],
          incidents: cluster.parsed("incidents.json"),
          healing: { actionsToday: 1, paused: { by, at, until } },
        });
    });
    cluster.write("cluster.yaml", file);
    await cluster.must("serve", "--resume");
    expect(cluster.has(`${records}/paused.json`)).toBe(false);
  },
);

ofThree(
  "replaced",
  "its replacement counts as a member, and refuses `up` until the file has it",
  { only: ["1b0bec2"] },
  async (cluster) => {
    const current = cluster.read("cluster.yaml");
    const dead = "  dead: { client: { port: 2001 }, peer: { port: 2002 } }";
    cluster.write("cluster.yaml", current.replace(/^ {2}etcd-2: .*$/m, dead));
    expect((await cluster.quorate("health")).stdout.match(healthLines)).toHaveLength(3);
    expect(await cluster.ends(1, "up", "--yes")).toMatch(/\bE_REPLACED\b/);
    cluster.write("cluster.yaml", current);
    await cluster.must("up", "--yes");
    expect(cluster.has(`${records}/replacements.json`)).toBe(false);
  },
);

ofThree(
  "member-stopped",
  "its stop is not taken for a failure, and `up` ends it",
  { only: ["f310340"] },
  async (cluster) => {
    const { format, stops } = cluster.parsed<{ format: number; stops: { by: string }[] }>(`${state}/stops.json`);
    expect([format, stops.length]).toEqual([1, 1]);
    // A reboot ends a stop, so the record gets the present boot in place of the stored one.
    const ids = ["/etc/machine-id", "/proc/sys/kernel/random/boot_id"].map((path) =>
      existsSync(path) ? readFileSync(path, "utf8").trim() : "",
    );
    const machineId = `"machineId":"${ids[0] === "" ? "" : ids.join(" ")}"`;
    for (const member of ["etcd-0", "etcd-1", "etcd-2"])
      cluster.edit(`${records}/members/${member}/state/stops.json`, (text) =>
        text.replace(/"machineId":"[^"]*"/, machineId),
      );
    await cluster.etcdctl("get", "any");
    const examined = await cluster.quorate("doctor", "--sample", "0.5", "--json");
    expect(examined.stdout).toContain('"stopped-on-request"');
    expect(examined.stdout).toContain(stops[0]!.by);
    await cluster.must("up", "--yes");
    expect(await cluster.json("plan")).toMatchObject({ stages: [] });
    expect((await cluster.quorate("doctor", "--sample", "0.5", "--json")).stdout).not.toContain('"stopped-on-request"');
  },
);

ofThree("without-quorum", "its bundle gives the causes that it has found", { withoutEtcd }, async (cluster) => {
  const causesIn = ({ stdout }: Ended): string[] =>
    (JSON.parse(stdout) as { diagnosis: { findings: { id: string }[] } }).diagnosis.findings.map(({ id }) => id);
  const released = cluster.parsed<Record<string, Ended>>("printed.json")["doctor --bundle case.json --sample 0.5"]!;
  expect(cluster.parsed("case.json")).toMatchObject({ format: 1 });
  expect(causesIn(released)).not.toEqual([]);
  const today = await cluster.quorate("doctor", "case.json", "--json");
  expect(today.code, said(today)).toBe(released.code);
  expect(causesIn(today)).toEqual(expect.arrayContaining(causesIn(released)));
});
