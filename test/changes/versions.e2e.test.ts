/** Upgrades and downgrades while clients write and read through all members. The tests build on each other. */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { compareVersions } from "../../src/base/versions/versions.ts";
import { verdictLine } from "../workload/verdict-line.ts";
import { said } from "../support/ended.ts";
import { ChangingSite } from "./site.ts";

const members = ["m0", "m1", "m2"];
const [new35, new36, new37] = ["3.5.35", "3.6.16", "3.7.3"];

/** One setting, and its flag in each minor version. */
const settings = { "experimental-corrupt-check-time": "1h" };
const flagFor = (version: string): string =>
  version < "3.6" ? "--experimental-corrupt-check-time=1h" : "--corrupt-check-time=1h";

/** `hops` are the versions on the upgrade path; the last one is the desired version. */
interface UpgradeCase {
  readonly from: string;
  readonly hops: readonly string[];
}

/** Milliseconds for several rolling restarts, each with a control period. */
const timeoutMs = 600_000;

/** Number of rolling restarts. An upgrade to 3.6 or later needs one more, in which each member takes a snapshot. */
const rollingRestartsOf = ({ from, hops }: UpgradeCase): number =>
  hops.length + hops.filter((hop, at) => needsFreshLogs(hops[at - 1] ?? from, hop)).length;

const needsFreshLogs = (version: string, next: string): boolean =>
  compareVersions(next, "3.6.0") >= 0 && compareVersions(next, version) > 0 && !next.startsWith(lineOf(version));

const lineOf = (version: string): string => version.split(".").slice(0, 2).join(".");

describe("three members with active clients", { timeout: timeoutMs }, () => {
  let site: ChangingSite;
  beforeAll(async () => {
    site = await ChangingSite.of(["3.4.23", "3.5.30", new35, new36, new37], { version: "3.4.23", members, settings });
    await site.up();
    for (const name of members) expect(site.argumentsOf(name)).toContain(flagFor("3.4.23"));
  });
  afterAll(() => site?.leave());

  async function expectRolled({ from, hops }: UpgradeCase): Promise<void> {
    const to = hops.at(-1) ?? from;
    const load = await site.clients();
    const before = await site.term();
    site.write({ version: to });
    const begin = performance.now();
    await load.during("change", () => site.up());
    const wall = performance.now() - begin;
    const after = await site.term();
    await load.control(Math.min(wall, 15_000));
    const verdict = await load.stop();
    console.log(`${[from, ...hops].join(" → ")}: ${verdictLine(verdict)}; ${(wall / 1000).toFixed(1)} s`);
    expect(verdict).toMatchObject({ outcome: "held", failed: 0, lost: 0 });
    expect(
      Number(after - before),
      "new terms: at most one leadership transfer for each rolling restart",
    ).toBeLessThanOrEqual(rollingRestartsOf({ from, hops }));
    const again = await site.quorate("plan");
    expect(again.code, said(again)).toBe(0);
    for (const url of site.urls()) {
      const { version } = await site.withClient(({ maintenance }) => maintenance.status(), url);
      expect(version).toBe(to);
    }
    for (const name of members) expect(site.argumentsOf(name)).toContain(flagFor(to));
    const saved = site.saved();
    for (const [index, hop] of hops.entries()) {
      const label = `before-${hops[index - 1] ?? from}-to-${hop}`;
      expect(
        saved.some((name) => name.startsWith(`${label}.`) && name.endsWith(".db")),
        label,
      ).toBe(true);
    }
  }

  it("are not upgraded from 3.4 to 3.5 before the first write", async () => {
    const before = members.map((name) => site.pidOf(name));
    site.write({ version: "3.5.30" });
    const ended = await site.quorate("up", "--yes");
    expect(ended.code, said(ended)).toBe(1);
    expect(`${ended.stdout}${ended.stderr}`).toContain("never-written-on-3.4");
    expect(members.map((name) => site.pidOf(name))).toEqual(before);
    site.write({ version: "3.4.23" });
    await site.put("began/on");
  });

  it("are upgraded from 3.4 to 3.5", () => expectRolled({ from: "3.4.23", hops: ["3.5.30"] }));

  it("are upgraded through the newest 3.5 and 3.6 to 3.7 in one run", () =>
    expectRolled({ from: "3.5.30", hops: [new35, new36, new37] }));

  it("are downgraded to 3.5 in one run", () => expectRolled({ from: new37, hops: [new36, new35] }));
});
