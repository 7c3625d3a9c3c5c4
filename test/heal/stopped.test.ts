/**
 * Healing and alerts after `quorate stop MEMBER`.
 * @module-tag mocks
 * @module-tag slow
 */
import { afterEach, expect, test } from "vitest";
import { attempt, type AttemptOptions } from "../fake/attempt.ts";
import { die } from "../scenarios/killed-at-action.ts";
import { graceMs, Site } from "./site.ts";

let site: Site;
afterEach(() => site.close());

const hasRecord = (): boolean =>
  site.world.machines.some(({ files, member }) => files.text(`${member.paths.state}/stops.json`) !== undefined);

async function stopB(options: AttemptOptions = {}): Promise<void> {
  site = await Site.create();
  await site.serve();
  await site.pass(graceMs);
  await site.during(attempt(site.world, { goal: "member-stopped", only: ["b"], ...options }));
  await site.forgetRuns();
}

const stopped = /^b was stopped by \S+ at \S+Z with `quorate stop b`/;

test("a stopped member is left alone while its host is off, and replaced when it dies after its return", async () => {
  await stopB();
  const b = site.world.machine("b");
  b.powerOff();
  await site.decided("waiting stopped");
  await site.pass(4 * graceMs);
  expect(await site.changes()).toEqual([]);
  expect(site.state.alerts.find(({ kind }) => kind === "member-down")?.message).toMatch(stopped);
  expect(site.state.verdict?.causes).toMatchObject([
    { id: "stopped-on-request", what: expect.stringMatching(stopped) },
  ]);
  b.powerOn();
  await site.until(() => !hasRecord(), graceMs);
  b.powerOff();
  await site.decided("done replace");
});

test("the record of a stop that was killed is removed while its member serves", async () => {
  await stopB({ onEvent: (event, session) => (event.type === "stage-done" ? die(session) : undefined) });
  expect([hasRecord(), site.world.machine("b").supervisor.process !== undefined]).toEqual([true, true]);
  await site.until(() => !hasRecord());
  expect(site.state.health).toBe("healthy");
});

test("the record stays while its stop still waits to end the member", async () => {
  site = await Site.create();
  const stopping = site.world.session();
  await site.during(attempt(site.world, { goal: "member-stopped", only: ["b"] }));
  const { supervisor, member } = site.world.machine("b");
  supervisor.start(member.unit);
  const holder = { operator: "root", machine: "admin", pid: 1, command: "quorate stop b", since: "", run: "1" };
  await site.during(stopping.host("a").lock(holder));
  await site.serve();
  await site.pass(2 * graceMs);
  expect(hasRecord()).toBe(true);
  await site.during(stopping.close());
  await site.until(() => !hasRecord(), graceMs);
});

test("a quorum that is lost meanwhile is left to a person, with the command that starts the member", async () => {
  await stopB();
  await site.decided("waiting stopped");
  site.world.machine("c").powerOff();
  await site.decided("not-acting no-quorum");
  expect(site.state.incidents?.[0]?.left).toContain("run `quorate up`, which starts it");
  expect(await site.changes()).toEqual([]);
});
