/**
 * `paths.data` or `paths.wal` is changed in the file of a cluster that has data.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { PathsSpec, Spec } from "../../src/cluster-file/spec.ts";
import { attempt } from "../fake/attempt.ts";
import type { FakeFiles } from "../fake/fake-files.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const at = (paths: Partial<PathsSpec>): Spec => {
  const spec = sampleSpec();
  return { ...spec, members: spec.members.map((member) => ({ ...member, paths: { ...member.paths, ...paths } })) };
};
const elsewhere = at({ data: "/srv/etcd" });
const separateLog = at({ wal: "/srv/wal", walDir: "/srv/wal/wal" });
const data = "/var/lib/etcd";

/** cp -a */
function copy(files: FakeFiles, from: string, to: string): void {
  const node = files.stat(from);
  files.makeParents(to);
  if (node?.kind === "file") files.write(to, node.bytes, node);
  if (node?.kind !== "dir") return;
  files.makeFolder(to, node.mode, node.owner, node.group);
  for (const name of files.names(from)) copy(files, `${from}/${name}`, `${to}/${name}`);
}

async function formed(): Promise<FakeWorld> {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  return world;
}

describe("another folder for existing data", () => {
  it.each([
    ["paths.data", elsewhere, "/srv/etcd, and it is still in /var/lib/etcd"],
    ["paths.wal", separateLog, "/srv/wal/wal, and it is still in /var/lib/etcd/member/wal"],
  ])("keeps a rebuild from looking for the data there: %s", async (field, spec, folders) => {
    for (const isStopped of [false, true]) {
      const world = await formed();
      if (isStopped) await attempt(world, { spec, goal: "stopped" });
      const before = world.machines.map(({ done }) => [...done]);
      const { plan } = await attempt(world, { spec, goal: "rebuilt" });
      const refusals = plan?.problems.filter(({ code }) => code === "E_DATA_ELSEWHERE");
      expect(refusals).toMatchObject(["a", "b", "c"].map((member) => ({ member, severity: "refuse" })));
      expect(refusals?.[0]?.message).toContain(folders);
      expect(refusals?.[0]?.next).toContain(`\`${field}\``);
      expect(refusals?.[0]?.commands).toEqual([["quorate", "up"]]);
      expect(world.machines.map(({ done }) => done)).toEqual(before);
    }
  });

  it.each([
    ["paths.data", elsewhere, "/srv/etcd", "/srv/etcd, which is not empty: it has member"],
    ["paths.wal", separateLog, "/srv/wal/wal", "/srv/wal, which is not empty: it has wal"],
  ])("is refused when it has a copy of the data on which the member runs: %s", async (field, spec, to, folders) => {
    const world = await formed();
    for (const { files } of world.machines) copy(files, field === "paths.data" ? data : `${data}/member/wal`, to);
    const { plan, report } = await attempt(world, { spec });
    expect([report, plan?.problems.map(({ code }) => code)]).toEqual([undefined, Array(3).fill("E_DATA_ELSEWHERE")]);
    expect(plan?.problems[0]?.message).toContain(folders);
    expect(plan?.problems[0]?.next).toContain("an earlier copy of the member's data would be out of date");
  });

  it("is refused when a changed symbolic link leads to a copy", async () => {
    const world = new FakeWorld(sampleSpec());
    const { files } = world.machine("b");
    files.makeFolder("/data/etcd", "0755", "root", "root");
    files.makeParents(data);
    files.link(data, "/data/etcd");
    await attempt(world);
    expect((await attempt(world)).plan?.problems).toEqual([]);
    copy(files, "/data/etcd", "/data/new");
    files.link(data, "/data/new");
    for (const goal of ["running", "restarted"] as const)
      expect((await attempt(world, { goal })).plan?.problems).toMatchObject([
        { code: "E_DATA_ELSEWHERE", member: "b", message: expect.stringContaining("is in /data/etcd") },
      ]);
  });

  it("does not prevent a restart with the existing unit", async () => {
    const world = await formed();
    for (const { files } of world.machines) copy(files, data, "/srv/etcd");
    expect((await attempt(world, { spec: elsewhere, goal: "restarted" })).report?.outcome).toBe("done");
  });

  it("is accepted when the data was moved there manually", async () => {
    const world = await formed();
    await attempt(world, { spec: elsewhere, goal: "stopped" });
    for (const { files } of world.machines) {
      files.makeParents("/srv/etcd");
      files.rename("/var/lib/etcd", "/srv/etcd");
    }
    expect((await attempt(world, { spec: elsewhere })).report?.outcome).toBe("done");
    expect((await attempt(world, { spec: elsewhere })).plan?.stages).toEqual([]);
    expect(world.etcd.amnesia).toEqual([]);
  });

  it("does not prevent destroy from removing the existing data", async () => {
    const world = await formed();
    expect((await attempt(world, { spec: elsewhere, goal: "absent" })).report?.outcome).toBe("done");
    expect(world.machines.map(({ files }) => files.isFolder("/var/lib/etcd"))).toEqual([false, false, false]);
  });

  it("is accepted for a member whose lost data is replaced", async () => {
    const world = await formed();
    world.machine("c").loseData();
    const spec = sampleSpec();
    const members = spec.members.map((member) =>
      member.name === "c" ? { ...member, paths: { ...member.paths, data: "/srv/etcd" } } : member,
    );
    const { report } = await attempt(world, { spec: { ...spec, members }, replaceData: ["c"] });
    expect(report?.outcome).toBe("done");
  });
});

describe("a data directory that is a symbolic link", () => {
  it("is used from the first start on, and destroy keeps the link and its empty target", async () => {
    const world = new FakeWorld(sampleSpec());
    for (const { files } of world.machines) {
      files.makeFolder("/data/etcd", "0755", "root", "root");
      files.makeParents("/var/lib/etcd");
      files.link("/var/lib/etcd", "/data/etcd");
    }
    const { report } = await attempt(world);
    expect(report?.outcome, JSON.stringify(report)).toBe("done");
    for (const { files } of world.machines) expect(files.names("/data/etcd")).toEqual(["member"]);
    const changed = sampleSpec({ settings: { "snapshot-count": "5000" } });
    expect((await attempt(world, { spec: changed })).report?.outcome).toBe("done");
    expect((await attempt(world, { goal: "absent" })).report).toMatchObject({ outcome: "done", deviations: [] });
    for (const { files } of world.machines)
      expect([files.names("/data/etcd"), files.stat("/var/lib/etcd")?.kind]).toEqual([[], "link"]);
    expect((await attempt(world, { goal: "absent" })).plan?.stages).toEqual([]);
  });
});
