/**
 * `service.user` is changed in the file of a cluster that has data.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { attempt } from "../fake/attempt.ts";
import type { FakeFiles } from "../fake/fake-files.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const as = (user: string, group = user): Spec => {
  const spec = sampleSpec();
  return { ...spec, service: { ...spec.service, user, group } };
};

async function formed(spec: Spec = sampleSpec()): Promise<FakeWorld> {
  const world = new FakeWorld(spec);
  await attempt(world);
  return world;
}

/** chown -R */
function changeOwner(files: FakeFiles, path: string, owner: string): void {
  const node = files.stat(path);
  if (node?.kind === "file") files.write(path, node.bytes, { mode: node.mode, owner, group: owner });
  if (node?.kind !== "dir") return;
  files.makeFolder(path, node.mode, owner, owner);
  for (const name of files.names(path)) changeOwner(files, `${path}/${name}`, owner);
}

const [data, keys] = ["/var/lib/etcd", "/etc/etcd/certificates/tutorial"];

describe("another user for existing data", () => {
  it.each(["renewed", "rebuilt"] as const)("is refused before any change: %s", async (goal) => {
    const world = await formed();
    const before = world.machines.map(({ done }) => [...done]);
    const { plan, report } = await attempt(world, { spec: as("store"), goal });
    const refusals = plan?.problems.filter(({ severity }) => severity === "refuse");
    expect(refusals).toMatchObject([
      { code: "E_DATA_OWNER", expected: "store", found: "etcd on a, etcd on b, etcd on c" },
    ]);
    expect(refusals?.[0]?.message).toContain("`service.user`");
    expect(refusals?.[0]?.next).toContain("`quorate up` first");
    expect(report).toBeUndefined();
    expect(world.machines.map(({ done }) => done)).toEqual(before);
  });

  it("is accepted after the owner of the data and the keys was changed", async () => {
    const world = await formed();
    const spec = as("store");
    expect((await attempt(world, { spec, goal: "stopped" })).report?.outcome).toBe("done");
    for (const { files } of world.machines) changeOwner(files, data, "store");
    expect((await attempt(world, { spec, goal: "renewed" })).plan?.problems).toMatchObject([
      { code: "E_DATA_OWNER", severity: "refuse" },
    ]);
    for (const { files } of world.machines) changeOwner(files, keys, "store");
    const { report } = await attempt(world, { spec });
    expect(report?.outcome, JSON.stringify(report)).toBe("done");
    expect((await attempt(world, { spec })).plan).toMatchObject({ stages: [], problems: [] });
    expect(world.etcd.amnesia).toEqual([]);
  });

  it("is corrected for a stopped member, and the others keep running", async () => {
    const world = await formed();
    const { files, supervisor } = world.machine("c");
    supervisor.stop();
    changeOwner(files, data, "root");
    const { plan, report } = await attempt(world);
    expect(report?.outcome).toBe("done");
    expect(plan?.stages.flatMap(({ steps }) => steps).filter(({ member }) => member !== "c")).toEqual([]);
    expect(files.stat(`${data}/member`)?.owner).toBe("etcd");
  });

  it("does not prevent destroy", async () => {
    expect((await attempt(await formed(), { spec: as("store"), goal: "absent" })).report?.outcome).toBe("done");
  });
});

describe("a parent folder of the data that the member's user may not enter", () => {
  const home = "/home/ann~old";
  const below = (spec: Spec): Spec => ({
    ...spec,
    members: spec.members.map((member) => ({ ...member, paths: { ...member.paths, data: `${home}/etcd` } })),
  });

  it.each(["etcd", "root"])(
    "is reported before the first start as %s, with the command that resolves it",
    async (user) => {
      const spec = below(as(user));
      const world = new FakeWorld(spec);
      world.machine("b").files.makeFolder(home, "0750", "ann", "ann");
      const { plan, report } = await attempt(world);
      expect([report, plan?.problems]).toMatchObject([
        undefined,
        [{ code: "E_PERMISSION", member: "b", severity: "refuse", message: expect.stringContaining(home) }],
      ]);
      expect(plan?.problems[0]?.next).toContain("`chmod a+x '/home/ann~old'`");
      world.machine("b").files.makeFolder(home, "0751", "ann", "ann");
      expect((await attempt(world)).report?.outcome).toBe("done");
    },
  );

  it("causes a warning while the member runs, and is refused before a restart", async () => {
    const world = new FakeWorld(below(sampleSpec()));
    await attempt(world);
    world.machine("b").files.makeFolder(home, "0700", "ann", "ann");
    const found = async (spec: Spec) => (await attempt(world, { spec })).plan?.problems.map((one) => one.severity);
    expect(await found(world.spec)).toEqual(["warn"]);
    expect(await found(below(sampleSpec({ settings: { "snapshot-count": "5000" } })))).toEqual(["refuse"]);
  });
});

it("another group is accepted, since only the owner has access to data and keys", async () => {
  const { plan, report } = await attempt(await formed(), { spec: as("etcd", "store") });
  expect([plan?.problems, report?.outcome]).toEqual([[], "done"]);
});

it("data that belongs to root is accepted for a member that runs as root", async () => {
  const world = await formed(as("root"));
  expect((await attempt(world)).plan).toMatchObject({ stages: [], problems: [] });
});
