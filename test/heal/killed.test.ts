/**
 * `quorate serve` is killed after each change that its repair makes, and started again.
 * @module-tag mocks
 * @module-tag slow
 */
import { afterEach, expect, test } from "vitest";
import { spreadPoints } from "../support/matrix.ts";
import { graceMs, Site } from "./site.ts";

let site: Site;
afterEach(() => site.close());

const failures = {
  rebuild: { fail: () => site.world.machine("b").loseData(), changes: 11, end: ["a", "b", "c"] },
  replace: { fail: () => site.world.machine("b").powerOff(), changes: 16, end: ["a", "c", "d"] },
};

/** @returns what starts it again; undefined when the repair has fewer changes */
async function killedAt(point: number, kind: keyof typeof failures): Promise<(() => Promise<unknown>) | undefined> {
  site = await Site.create();
  await site.serve();
  let changes = 0;
  let restart: (() => Promise<unknown>) | undefined;
  site.faults.afterChange = () => {
    changes += 1;
    if (changes === point) restart = site.kill();
  };
  failures[kind].fail();
  await site.until(() => restart !== undefined || site.decisions.includes(`done ${kind}`));
  site.faults.afterChange = undefined;
  return restart;
}

const cases = (["rebuild", "replace"] as const).flatMap((kind) =>
  spreadPoints(`heal/killed-${kind}`, failures[kind].changes, 3).map((point) => [kind, point] as const),
);

test.each(cases)("a %s that is killed after change %i goes on to three voters", async (kind, point) => {
  await (await killedAt(point, kind))!();
  await site.decided(`done ${kind}`);
  await site.until(() => site.state.incidents?.[0]?.ended !== undefined);
  expect([site.listed, site.world.etcd.amnesia]).toEqual([failures[kind].end, []]);
  expect(site.state).toMatchObject({ health: "healthy", healing: { actionsToday: 1 } });
});

test.each(["rebuild", "replace"] as const)("those are all changes of a %s", async (kind) => {
  expect(await killedAt(failures[kind].changes + 1, kind)).toBeUndefined();
});

test.each(cases.filter((_, index) => index % 2 === 1))(
  "a %s that is killed after change %i changes nothing while a second member is down",
  async (kind, point) => {
    const restart = (await killedAt(point, kind))!;
    const listed = site.listed;
    site.world.machine("c").powerOff();
    await site.forgetRuns();
    await restart();
    await site.pass(0.9 * graceMs);
    expect(await site.changes()).toEqual([]);
    site.world.machine("c").powerOn();
    await site.pass(1_000);
    expect(site.listed).toEqual(listed);
    await site.decided(`done ${kind}`);
    expect(site.listed).toEqual(failures[kind].end);
  },
);
