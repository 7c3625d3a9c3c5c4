/** Kills quorate at step boundaries of changes to a running cluster, and runs it again until the change is complete. */
import { rmSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { said } from "../support/ended.ts";
import { explores } from "../support/matrix.ts";
import { ChangingSite } from "./site.ts";

/** More runs than this mean that a change makes no progress. */
const mostRuns = 60;

/** Errors that may occur while a member does not serve yet. */
const transientError = /E_CHANGED|E_NO_SPARE|E_NOT_CAUGHT_UP/;

/** Milliseconds. A change takes many runs, and each run observes the whole cluster again. */
const timeoutMs = 600_000;

/** Each change starts from the state that the previous one left. */
describe("quorate, killed on a cluster of three members", () => {
  let site: ChangingSite;
  const written: string[] = [];

  beforeAll(async () => {
    site = await ChangingSite.of(["3.5.16", "3.5.30"], { version: "3.5.16", members: ["m0", "m1", "m2"] });
    await site.up();
    await write();
  });
  afterAll(() => site?.leave());

  async function write(): Promise<void> {
    const key = `kept/${String(written.length).padStart(3, "0")}`;
    await site.put(key);
    written.push(key);
  }

  /**
   * Kills one run. An exploration kills every run, at different boundaries, because several steps may pass a boundary
   * before their first action.
   */
  async function killAndFinish(what: string, options: readonly string[]): Promise<void> {
    let [kills, postponed] = [0, 0];
    for (let run = 0; ; run += 1) {
      expect(run, `${what}: runs without progress`).toBeLessThan(mostRuns);
      const up = ["up", "--yes", ...options];
      const boundary = explores ? 1 + (run % 9) : 3;
      const ended = await (explores || kills === 0 ? site.killedAt(boundary, ...up) : site.quorate(...up));
      await write();
      if (ended.code === 255) kills += 1;
      else if (ended.code === 0) break;
      else {
        // A run that starts while a member is still starting may refuse steps that need it, and reports the reason.
        expect(`${ended.stdout}${ended.stderr}`, said(ended)).toMatch(transientError);
        postponed += 1;
      }
    }
    console.log(`${what}: killed ${kills} times, postponed ${postponed} times, ${written.length} writes`);
    expect(kills).toBeGreaterThan(explores ? 1 : 0);
    const plan = await site.quorate("plan");
    expect(plan.code, said(plan)).toBe(0);
    expect(await site.listed()).toEqual(site.wanted.members);
    expect(await site.keys("kept/")).toEqual(written);
  }

  type Named = [what: string, change: () => void | Promise<void>, options?: readonly string[]];
  /** They build on each other. The fake world has each at every boundary, so only an exploration has them here. */
  const plainChanges: readonly Named[] = [
    ["other settings", () => site.write({ settings: { "snapshot-count": "20000" } })],
    ["an additional member", () => site.write({ members: ["m0", "m1", "m2", "m3"] })],
    ["one member less", () => site.write({ members: ["m0", "m1", "m2"] })],
    ["another address for one member", () => site.write({ moved: ["m2"] })],
  ];
  const changes: readonly Named[] = [
    ...(explores ? plainChanges : []),
    [
      "a member whose data is lost",
      async () => {
        await site.kill("m1");
        rmSync(site.dataOf("m1"), { recursive: true, force: true });
      },
      ["--replace-data=m1"],
    ],
    ["another version", () => site.write({ version: "3.5.30" })],
  ];

  it.each(changes)(
    "completes the change: %s",
    async (what, change, options = []) => {
      await change();
      await killAndFinish(what, options);
    },
    timeoutMs,
  );
});
