/**
 * While a move is pending or interrupted, nothing false is said, and the advice works.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { planRecovery } from "../../src/jobs/recover/plan-recovery.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { die } from "./killed-at-action.ts";

const first = sampleSpec();
const paths = { data: "/srv/etcd", wal: "/srv/wal", walDir: "/srv/wal/wal" };
const moved: Spec = { ...first, members: first.members.map((one) => ({ ...one, paths: { ...one.paths, ...paths } })) };

async function formed(): Promise<FakeWorld> {
  const world = new FakeWorld(first);
  expect((await attempt(world)).report?.outcome).toBe("done");
  return world;
}

it("recover refuses an edit of the paths that is not applied, and reports no lost data", async () => {
  const session = (await formed()).session();
  const { diagnosis, survivors, plan } = await planRecovery(moved, session).finally(() => session.close());
  expect([diagnosis.case, survivors]).toEqual(["unclear", []]);
  const refusals = plan.problems.filter(({ severity }) => severity === "refuse");
  expect(refusals.map(({ code, member }) => `${code} ${member}`)).toEqual(
    ["a", "b", "c"].map((name) => `E_DATA_ELSEWHERE ${name}`),
  );
});

/** @param actions how many of them b has done after the record of its verified copy */
async function withDeadDisk(actions: number): Promise<FakeWorld> {
  const world = await formed();
  const machine = world.machine("b");
  let done = -1;
  await attempt(world, {
    spec: moved,
    onEvent(_event, session) {
      machine.beforeAction = (action) => {
        if (done >= 0 || action.do === "publish-copy") done += 1;
        if (done === actions) die(session);
      };
    },
  });
  machine.beforeAction = undefined;
  machine.files.remove(paths.data);
  machine.files.makeFolder(paths.data, "0755", "root", "root");
  world.clock.advance(60_000);
  return world;
}

async function expectWhole(world: FakeWorld, spec: Spec): Promise<void> {
  const { files, supervisor, member } = world.machine("b");
  expect(files.text(member.paths.unit)).not.toContain("Held by quorate");
  expect(supervisor.process?.place.data).toBe(spec.members[1]?.paths.data);
  expect(world.etcd.amnesia).toEqual([]);
  expect((await attempt(world, { spec })).plan).toMatchObject({ stages: [], problems: [] });
}

describe.each([
  ["before the copy has its names", 0],
  ["after the copy has its names", 2],
  ["after the old files were renamed", 4],
])("the new data disk dies under a move that was killed %s", { timeout: 60_000 }, (_, actions) => {
  it("the old files that the failure names finish the move", async () => {
    const world = await withDeadDisk(actions);
    const next = (await attempt(world, { spec: moved })).report?.failure?.next ?? "";
    expect(next).toContain("quorate up --replace-data b");
    const { files } = world.machine("b");
    const named = /files of (\S+) \(or else of (\S+)\)/.exec(next)?.slice(1) ?? [];
    const old = named.find((path) => files.isFolder(path)) ?? "";
    files.makeFolder(`${paths.data}/member`, "0755", "root", "root");
    files.makeFolder(`${paths.data}/member/snap`, "0755", "root", "root");
    for (const name of files.names(old)) {
      const node = files.stat(`${old}/${name}`);
      if (node !== undefined) files.write(`${paths.data}/member/snap/${name}`, node.bytes, node);
    }
    expect((await attempt(world, { spec: moved })).report?.outcome).toBe("done");
    await expectWhole(world, moved);
  });

  it.each([
    ["the file that names the move", moved],
    ["the file of before", first],
  ])("--replace-data rebuilds the member, with %s", async (_file, spec) => {
    const world = await withDeadDisk(actions);
    const { plan, report } = await attempt(world, { spec, replaceData: ["b"] });
    expect(report?.outcome, JSON.stringify([plan?.problems, report?.failure])).toBe("done");
    await expectWhole(world, spec);
  });
});
