/**
 * `quorate up` moves a member's files, or gives them to another user, when the cluster file says so.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { HostAction } from "../../src/adapters/host/host.ts";
import type { PathsSpec, Spec } from "../../src/cluster-file/spec.ts";
import { walOf } from "../../src/engine/observe/data-layout.ts";
import { summary } from "../../src/render/plan-text.ts";
import { attempt, type Attempt, type AttemptOptions } from "../fake/attempt.ts";
import type { FakeMachine } from "../fake/fake-machine.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { killedIn, restore, running } from "../fake/restoring.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { spreadPoints } from "../support/matrix.ts";
import { die, killedAtAction } from "./killed-at-action.ts";

const first = sampleSpec();
const old = "/var/lib/etcd";
const gibibyte = 2 ** 30;

const at = (paths: Partial<PathsSpec>, spec: Spec = first, only?: string): Spec => ({
  ...spec,
  members: spec.members.map((one) =>
    (only ?? one.name) === one.name ? { ...one, paths: { ...one.paths, ...paths } } : one,
  ),
});
const as = (user: string, spec: Spec = first): Spec => ({ ...spec, service: { ...spec.service, user, group: user } });
const walIn = (wal: string): Partial<PathsSpec> => ({ wal, walDir: `${wal}/wal` });
const newDisk = at({ data: "/srv/etcd" });
const everything = as("store", at({ data: "/srv/etcd", ...walIn("/srv/wal") }));

async function formed(spec: Spec = first): Promise<FakeWorld> {
  const world = new FakeWorld(spec);
  expect((await attempt(world)).report?.outcome).toBe("done");
  // The fake world finds a local member by its data directory.
  for (const machine of world.machines) machine.aliases = [`/home/me/other-${machine.name}`];
  return world;
}

const said = ({ plan, report, error }: Attempt): string =>
  JSON.stringify([plan?.problems, report?.failure, error?.message]);

/** Runs `up`, and checks on the machines that each member runs as the file says, on data that it had. */
async function reach(world: FakeWorld, spec: Spec, options: AttemptOptions = {}): Promise<Attempt> {
  const run = await attempt(world, { ...options, spec });
  expect(run.report?.outcome ?? run.plan?.problems, said(run)).toEqual(run.report === undefined ? [] : "done");
  for (const { name, paths } of spec.members) {
    const { files, supervisor } = world.machine(name);
    expect(supervisor.process?.place).toEqual({ data: paths.data, wal: paths.walDir });
    expect(files.stat(`${paths.data}/member/snap/db`)?.owner).toBe(spec.service.user);
    expect(files.names(walOf(paths))).toEqual([expect.stringMatching(/\.wal$/)]);
    expect(files.text(paths.unit)).not.toContain("Held by quorate");
  }
  expect(world.etcd.amnesia).toEqual([]);
  expect((await attempt(world, { spec })).plan).toMatchObject({ stages: [], problems: [] });
  return run;
}

const keptIn = ({ plan }: Attempt, name: string): string[] =>
  plan?.problems.find(({ code, member }) => code === "E_KEPT" && member === name)?.found?.split(", ") ?? [];

const refusalsOf = async (world: FakeWorld, options: AttemptOptions): Promise<string[]> => {
  const before = world.machines.map(({ done }) => done.length);
  const { plan } = await attempt(world, options);
  expect(world.machines.map(({ done }) => done.length)).toEqual(before);
  return plan?.problems.filter(({ severity }) => severity === "refuse").map((one) => `${one.code} ${one.member}`) ?? [];
};

function failAt(machine: FakeMachine, kind: HostAction["do"], text: string): void {
  machine.beforeAction = (action) => {
    if (action.do === kind) throw new Error(text);
  };
}

const ownWal = at(walIn("/srv/wal"));
const local = sampleSpec({ kind: "process" });
const edits: readonly (readonly [string, Spec, Spec])[] = [
  ["the data", first, newDisk],
  ["the data of one member", first, at({ data: "/srv/etcd" }, first, "b")],
  ["the WAL to its own directory", first, ownWal],
  ["the WAL into the data directory", ownWal, first],
  ["the WAL to another directory", ownWal, at(walIn("/mnt/wal"))],
  ["the data without its WAL", ownWal, at({ data: "/srv/etcd" }, ownWal)],
  ["the user", first, as("store")],
  ["the user and the WAL", first, as("store", ownWal)],
  [
    "all three, with a setting and a version",
    first,
    { ...everything, etcd: { ...first.etcd, version: "3.5.31", settings: { "snapshot-count": "5000" } } },
  ],
  ["the data of a local member", local, at({ data: "/home/me/other-b" }, local, "b")],
];

describe.each(edits)("an edit of %s", (_, before, after) => {
  it("is rolled with one member down at a time, and can be taken back", async () => {
    const world = await formed(before);
    const counts: number[] = [];
    for (const machine of world.machines)
      machine.beforeAction = () => counts.push(world.machines.filter(({ supervisor }) => supervisor.process).length);
    const run = await reach(world, after);
    for (const path of keptIn(run, "b")) expect(world.machine("b").files.names(path), path).not.toEqual([]);
    world.clock.advance(60_000);
    await reach(world, { ...before, etcd: after.etcd });
    expect(Math.min(...counts)).toBe(2);
  });

  it("is made on a stopped cluster", async () => {
    const world = await formed(before);
    await attempt(world, { goal: "stopped" });
    const { plan } = await reach(world, { ...after, etcd: before.etcd });
    expect(plan?.stages.flatMap(({ steps }) => steps).map(({ kind }) => kind)).toContain("move-data");
  });
});

/** All members do the same, so the later actions add nothing. */
async function actionsUntilSecondStop(): Promise<number> {
  const world = await formed();
  const kinds: string[] = [];
  for (const machine of world.machines) machine.beforeAction = (action) => kinds.push(action.do);
  await attempt(world, { spec: everything });
  return kinds.indexOf("stop", kinds.indexOf("stop") + 1) + 1;
}

describe("a move that is killed at any action", () => {
  const third = at({ data: "/mnt/third" });
  it.each([
    ["goes on", everything, false],
    ["goes on after a reboot", everything, true],
    ["is taken back after a reboot", first, true],
    ["leads elsewhere", third, false],
  ])("%s", { timeout: 120_000 }, async (title, next, reboots) => {
    for (const action of spreadPoints(title, await actionsUntilSecondStop(), 8)) {
      const world = await formed();
      expect((await killedAtAction(world, action, { spec: everything })).killed).toBe(true);
      const stops = world.machines.filter(({ done }) => done.includes("stop etcd"));
      for (const machine of reboots ? stops : []) {
        machine.powerOff();
        machine.powerOn();
        expect(machine.supervisor.process?.place.data ?? "/srv/etcd", `action ${action}`).toBe("/srv/etcd");
      }
      world.etcd.settle();
      world.clock.advance(60_000);
      await reach(world, next);
    }
  });
});

describe("the plan of a move", () => {
  it("says from where to where, and restarts the leader last", async () => {
    const run = await reach(await formed(), everything);
    const titles = run.events.flatMap((event) => (event.type === "step-started" ? [event.title] : []));
    expect(titles.at(-2)).toContain("transfer leadership");
    expect(titles.at(-1)).toContain(
      `move its data from ${old} to /srv/etcd and its WAL from ${old}/member/wal to /srv/wal/wal, change the owner of its files to store, keep the old files in ${old}.aside-`,
    );
  });

  it("leaves the running process its keys and its directory until it stops", async () => {
    const world = await formed();
    const machine = world.machine("b");
    const key = "/etc/etcd/certificates/tutorial/live/peer-key.pem";
    // A key that others can read makes the plan install a new set.
    machine.files.write(key, machine.files.read(key) ?? "", { mode: "0644", owner: "etcd", group: "etcd" });
    let atStop: unknown;
    machine.beforeAction = (action) => {
      if (action.do === "stop") atStop = [machine.files.stat(key), machine.files.stat(old)];
    };
    await reach(world, as("store"));
    expect(atStop).toMatchObject([{ owner: "etcd", mode: "0600" }, { owner: "etcd" }]);
  });

  it.each([1, 2])("needs consent to the downtime of a cluster of %i", async (members) => {
    const spec = sampleSpec({ members });
    const world = await formed(spec);
    const moved = at({ data: "/srv/etcd" }, spec);
    expect((await attempt(world, { spec: moved })).plan?.problems).toMatchObject([{ code: "E_NO_SPARE" }]);
    expect(world.machines.flatMap(({ done }) => done)).not.toContain("stop etcd");
    await reach(world, moved, { downtime: true });
  });
});

describe("a target that is unfit on the last host", () => {
  it.each([
    ["too small", { freeBytes: 2 ** 20, readOnly: false }, "E_NO_SPACE c"],
    ["read-only", { freeBytes: gibibyte, readOnly: true }, "E_READ_ONLY c"],
  ])("stops no member: %s", async (_, disk, refusal) => {
    const world = await formed();
    world.machine("c").disks.set("/srv/etcd", disk);
    expect(await refusalsOf(world, { spec: newDisk })).toEqual([refusal]);
  });

  it("may have lost+found, and nothing else", async () => {
    const world = await formed();
    const { files } = world.machine("c");
    files.makeFolder("/srv/etcd/lost+found", "0700", "root", "root");
    files.makeFolder("/srv/etcd/photos", "0700", "root", "root");
    expect(await refusalsOf(world, { spec: newDisk })).toEqual(["E_DATA_ELSEWHERE c"]);
    files.remove("/srv/etcd/photos");
    await reach(world, newDisk);
  });

  it("may not lie in the present directory", async () => {
    const spec = at({ data: `${old}/new` }, first, "c");
    expect(await refusalsOf(await formed(), { spec })).toEqual(["E_DATA_ELSEWHERE c"]);
  });
});

describe("a sick disk", () => {
  it("is left by a member that it has stopped, and keeps the old files if it is a mount point", async () => {
    const world = await formed();
    const { disks, supervisor, files } = world.machine("c");
    disks.set(old, { freeBytes: 0, readOnly: false });
    supervisor.stop();
    const run = await reach(world, at({ data: "/srv/etcd" }, first, "c"));
    expect(files.names(old).map((name) => `${old}/${name}`)).toEqual(keptIn(run, "c"));
    expect(files.names(old)).toEqual([expect.stringMatching(/^member\.aside-/)]);
  });

  it.each(["is read-only", "refuses the new name"])("that %s is never started on again", async (fault) => {
    const world = await formed();
    const machine = world.machine("c");
    if (fault === "is read-only") machine.disks.set(old, { freeBytes: gibibyte, readOnly: true });
    else failAt(machine, "move-aside", "No space left on device");
    await reach(world, at({ data: "/srv/etcd" }, first, "c"));
    machine.disks.clear();
    expect(await refusalsOf(world, { spec: first })).toEqual(["E_DATA_ELSEWHERE c"]);

    machine.supervisor.stop();
    machine.files.write("/srv/etcd/member/snap/db", "later", { mode: "0600", owner: "etcd", group: "etcd" });
    expect(await refusalsOf(world, { spec: first })).toEqual(["E_DATA_ELSEWHERE c"]);
    machine.files.rename("/srv/etcd", "/srv/unmounted");
    expect(await refusalsOf(world, { spec: first })).toEqual(["E_DATA_ELSEWHERE c"]);
  });
});

describe("an edit of the file while a restore has only its end left", () => {
  it.each([
    ["a new user", as("store")],
    ["a new disk", newDisk],
    ["a new setting", sampleSpec({ settings: { "heartbeat-interval": "50" } })],
  ])("stops no member in the restore, and is left to `up`: %s", async (_, spec) => {
    const world = await running();
    await restore(world, killedIn("finish the restore"));
    const ended = await restore(world, { spec });
    const kinds = new Set(ended.plan?.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind)));
    expect([ended.report?.outcome, kinds], said(ended)).toEqual([
      "degraded",
      new Set(["check-restored", "note-restore"]),
    ]);
    await reach(world, spec);
  });
});

describe("a failure", () => {
  it("of the copy starts the member on its old data again", async () => {
    const world = await formed();
    const machine = world.machine("b");
    failAt(machine, "stage-copy", "Input/output error");
    const { report } = await attempt(world, { spec: everything });
    expect(report?.failure?.message).toContain(`The data is still in ${old}, and b was told to start on it again`);
    expect(machine.supervisor.process?.place.data).toBe(old);
    machine.beforeAction = undefined;
    world.clock.advance(60_000);
    await reach(world, everything);
  });

  it.each([
    ["the file that names the move", newDisk],
    ["the file of before", first],
  ])("of the other members' data during a move leaves the last copy ready for a recovery, with %s", async (_, spec) => {
    const world = await formed();
    await attempt(world, {
      spec: newDisk,
      onEvent(_event, session) {
        world.machine("b").beforeAction = (action) => void (action.do === "stage-copy" && die(session));
      },
    });
    const { files, member } = Object.assign(world.machine("b"), { beforeAction: undefined });
    expect(files.text(member.paths.unit)).toContain("Held by quorate");
    for (const name of ["a", "c"]) world.machine(name).loseData();
    const { plan, report } = await attempt(world, { spec });
    expect([report?.outcome, plan?.problems.some(({ next }) => next?.includes("destroy"))]).toEqual([
      "degraded",
      false,
    ]);
    expect(files.text(member.paths.unit)).not.toContain("Held by quorate");
    expect(files.stat(`${spec.members[1]?.paths.data}/member/snap/db`)).toBeDefined();
  });

  it("of the start after the copy does not bring the old directory back", async () => {
    const world = await formed();
    const { supervisor, files, member } = world.machine("b");
    Object.assign(supervisor, { sabotage: ["etcd does not like it here"] });
    const { report } = await attempt(world, { spec: newDisk });
    expect(report?.failure?.message).toContain("b was not restored to its earlier settings");
    expect([files.text(member.paths.unit)?.includes("--data-dir=/srv/etcd"), files.isFolder(old)]).toEqual([
      true,
      false,
    ]);
  });

  it("that leaves the unit held keeps other commands from restarting the member", async () => {
    const world = await formed();
    const machine = world.machine("b");
    failAt(machine, "publish-copy", "Input/output error");
    await attempt(world, { spec: newDisk });
    for (const goal of ["restarted", "rebuilt"] as const)
      expect(await refusalsOf(world, { spec: newDisk, goal })).toContain("E_UNFINISHED b");
  });
});

describe("a copy that was made by hand after the stop", () => {
  it.each([
    ["is used", "bolt", []],
    ["is refused when it differs", "older", ["E_DATA_ELSEWHERE c"]],
  ])("%s", async (_, database, refusals) => {
    const world = await formed();
    const { files, supervisor } = world.machine("c");
    supervisor.stop();
    files.makeParents("/srv/etcd");
    files.copyTree(old, "/srv/etcd");
    files.write("/srv/etcd/member/snap/db", database, { mode: "0600", owner: "etcd", group: "etcd" });
    const spec = at({ data: "/srv/etcd" }, first, "c");
    if (refusals.length === 0) await reach(world, spec);
    else expect(await refusalsOf(world, { spec })).toEqual(refusals);
  });
});

it("a member whose WAL stays does not start without its database", async () => {
  const world = await formed(ownWal);
  const { files, supervisor } = world.machine("c");
  supervisor.stop();
  files.rename(old, "/var/lib/unmounted");
  expect(await refusalsOf(world, { spec: at({ data: "/srv/etcd" }, ownWal, "c") })).toEqual(["E_DATA_ELSEWHERE c"]);
});

it("a restore is refused while the keys wait for their new user", async () => {
  const { plan } = await restore(await running(), { spec: as("store") });
  const refusals = plan?.problems.filter(({ severity }) => severity === "refuse");
  expect(refusals).toMatchObject(["a", "b", "c"].map((member) => ({ code: "E_DATA_OWNER", member })));
});

it("destroy counts three members after moves, and names exactly what it leaves", async () => {
  const world = await formed(ownWal);
  await reach(world, at({ data: "/srv/etcd" }, ownWal));
  const last = at({ data: "/srv/etcd", ...walIn("/mnt/wal") });
  await reach(world, last);
  const { plan, report } = await attempt(world, { spec: last, goal: "absent" });
  expect(report?.outcome).toBe("done");
  expect(plan && summary(plan)).toContain("on 3 members");
  const { files } = world.machine("b");
  const left = ["/var/lib", "/srv", "/srv/wal", "/mnt"].flatMap((path) =>
    files.names(path).map((name) => `${path}/${name}`),
  );
  const named = plan?.problems
    .filter(({ member }) => member?.startsWith("b"))
    .flatMap(({ found }) => found?.split(", "));
  expect(named?.toSorted()).toEqual(left.filter((path) => path.includes(".aside-")).toSorted());
  expect(named).toContainEqual(expect.stringContaining(`${old}.aside-`));
});
