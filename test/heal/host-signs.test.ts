/**
 * What a failed member's host shows, and why healing then leaves it alone.
 * @module-tag mocks
 * @module-tag slow
 */
import { afterEach, describe, expect, test } from "vitest";
import { readMarker } from "../../src/engine/observe/member-marker.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import type { FakeMachine } from "../fake/fake-machine.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { fileWith, graceMs, Site } from "./site.ts";

const markedMount = ({ files, member }: FakeMachine): string | undefined =>
  readMarker(files.text(`${member.paths.state}/member.json`))?.mount;

test("up writes the marker again when the data has moved to a disk of its own", async () => {
  const world = new FakeWorld(sampleSpec({ members: 3 }));
  await attempt(world);
  world.machine("b").mount = "/var/lib/etcd";
  const { plan } = await attempt(world);
  expect(plan?.stages.flatMap(({ steps }) => steps)).toMatchObject([{ kind: "mark-member", member: "b" }]);
  expect(markedMount(world.machine("b"))).toBe("/var/lib/etcd");
  expect((await attempt(world)).plan?.stages).toEqual([]);
});

describe("healing", () => {
  let site: Site;
  afterEach(() => site.close());

  async function start(text?: string): Promise<FakeMachine> {
    site = await Site.create(text);
    await site.serve();
    await site.pass(graceMs);
    return site.world.machine("b");
  }

  async function expectLeft(decision: string): Promise<void> {
    await site.decided(decision);
    await site.pass(2 * graceMs);
    expect(await site.changes()).toEqual([]);
  }

  async function moveToOwnDisk(b: FakeMachine): Promise<void> {
    b.supervisor.stop();
    await site.until(() => site.state.health === "degraded");
    b.mount = b.member.paths.data;
    b.supervisor.start(b.member.unit);
    await site.pass(graceMs);
  }

  function removeData(b: FakeMachine): void {
    b.files.rename(b.member.paths.data, "/var/lib/etcd.old");
  }

  test("does not rebuild on the root file system what has moved to a disk that is not mounted now", async () => {
    const b = await start();
    await moveToOwnDisk(b);
    expect([markedMount(b), b.lock]).toEqual(["/var/lib/etcd", undefined]);
    b.unmountData();
    await expectLeft("not-acting refused");
    expect(site.entries.at(-1)?.reason.text).toBe("the data of b was on a disk at /var/lib/etcd, which is not mounted");
  });

  test("writes no marker in the mode observe", async () => {
    const b = await start(fileWith("mode: observe"));
    await moveToOwnDisk(b);
    expect(markedMount(b)).toBe("/");
  });

  test.each<[string, (b: FakeMachine) => void]>([
    ["stopped", () => undefined],
    ["disabled", (b) => b.supervisor.disable()],
    ["removed", (b) => b.files.remove(b.member.paths.unit)],
  ])("leaves a member without data alone whose unit is %s", async (sign, work) => {
    const b = await start();
    b.supervisor.stop();
    work(b);
    removeData(b);
    await expectLeft("not-acting maintenance");
    expect(site.entries.at(-1)?.reason.text).toContain(`of b is ${sign}`);
  });

  test("rebuilds a whole grace period after the unit was started without data", async () => {
    const b = await start();
    b.supervisor.stop();
    removeData(b);
    await site.decided("not-acting maintenance");
    b.supervisor.start(b.member.unit);
    const startedAt = Date.now();
    await site.decided("done rebuild");
    expect(site.entries.find(({ kind }) => kind === "acting")!.at - startedAt).toBeGreaterThanOrEqual(graceMs);
  });

  test("does not replace a host that is switched off after its unit was disabled", async () => {
    const b = await start();
    b.supervisor.stop();
    b.supervisor.disable();
    await site.pass(graceMs / 2);
    b.powerOff();
    await expectLeft("not-acting maintenance");
  });
});
