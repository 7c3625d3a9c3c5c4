/**
 * What doctor and status say while a change is pending or unfinished, and whether their commands are accepted then.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { MemberSpec, Spec } from "../../src/cluster-file/spec.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import { observeVerdict } from "../../src/engine/diagnosis/verdict/observe-answers.ts";
import { moveRecordIn } from "../../src/engine/observe/held-unit.ts";
import { observe } from "../../src/engine/observe/observe.ts";
import { restoreRecordPath } from "../../src/engine/observe/restore-record.ts";
import type { ClusterVerdict } from "../../src/engine/observe/verdict.ts";
import { examineCluster } from "../../src/jobs/doctor/examine-cluster.ts";
import { planRecovery } from "../../src/jobs/recover/plan-recovery.ts";
import { attempt } from "../fake/attempt.ts";
import type { FakeWorld } from "../fake/fake-world.ts";
import { killedIn, restore, running, undo } from "../fake/restoring.ts";
import { onMachines } from "../scenarios/changes.ts";
import { die } from "../scenarios/killed-at-action.ts";
import { deviationsFrom } from "../../src/engine/conformance/judge.ts";
import { awaitedVotersIn } from "../../src/engine/plan/hazards/recovery.ts";

// With TLS, doctor would dial the members for their certificates.
const plain = { tls: false };

/** The database of a fake member is none of bbolt, so what doctor reads in it is left out. */
async function doctor(world: FakeWorld, spec = world.spec): Promise<Diagnosis> {
  const evidence = await examineCluster(spec, world.session(world.operator, spec), { sampleMs: 500 });
  const members = evidence.members.map((one) => ({ ...one, data: one.data && { ...one.data, files: undefined } }));
  return diagnose({ ...evidence, members });
}

async function status(world: FakeWorld, spec = world.spec): Promise<ClusterVerdict> {
  const session = world.session(world.operator, spec);
  return observeVerdict(spec, session, await observe(spec, session, []));
}

const withEach = (spec: Spec, change: (member: MemberSpec) => Partial<MemberSpec>): Spec => ({
  ...spec,
  members: spec.members.map((member) => ({ ...member, ...change(member) })),
});

const commandsOf = ({ findings }: Diagnosis): string[] =>
  findings.flatMap(({ commands }) => commands.map((argv) => argv.join(" ")));

describe("without a quorum, and with successors for the lost hosts in the file", () => {
  async function lost(): Promise<[FakeWorld, Spec]> {
    const world = await running(plain);
    for (const name of ["a", "b"]) world.machine(name).powerOff();
    const spec = onMachines({ a: "d", b: "e", c: "c" }, plain);
    world.add(spec);
    await world.clock.sleep(10_000);
    return [world, spec];
  }

  it("doctor and status lead with recover", async () => {
    const [world, spec] = await lost();
    const recover = "quorate recover --gone a@10.64.3.7:2380 --gone b@10.64.3.8:2380";
    const { findings } = await doctor(world, spec);
    expect(findings.map(({ commands }) => commands[0]?.join(" "))).toEqual([recover]);
    expect((await status(world, spec)).commands?.[0]?.join(" ")).toBe(recover);
  });

  it.each([
    ["a@10.64.3.7:2380", "b@10.64.3.8:2380"],
    ["a@10.64.3.7", "b@10.64.3.8"],
  ])("recover accepts the names %s and %s", async (...gone) => {
    const [world, spec] = await lost();
    const codesWith = async (options: { gone?: string[] }): Promise<string[]> => {
      const backups = (): Promise<never> => Promise.reject(new QuorateError("E_VAULT", "there is no vault"));
      const { plan } = await planRecovery(spec, { ...world.session(world.operator, spec), backups }, options);
      return plan.problems.filter(({ severity }) => severity === "refuse").map(({ code }) => code);
    };
    expect(await codesWith({})).toContain("E_MAY_SERVE");
    expect(await codesWith({ gone })).not.toContain("E_MAY_SERVE");
  });

  it("doctor continues an unfinished recovery with the voters that its plan waits for", async () => {
    const [world, spec] = await lost();
    const backups = (): Promise<never> => Promise.reject(new QuorateError("E_VAULT", "there is no vault"));
    const session = { ...world.session(world.operator, spec), backups };
    const awaitedVoters = awaitedVotersIn((await planRecovery(spec, session)).plan);
    const evidence = await examineCluster(spec, session, { sampleMs: 500 });
    const [first] = diagnose({ ...evidence, unfinished: { recovery: ["c"] }, awaitedVoters }).findings;
    expect(first?.commands[0]?.join(" ")).toBe("quorate recover --gone a@10.64.3.7 --gone b@10.64.3.8");
  });

  it("up advises recover", async () => {
    const [world, spec] = await lost();
    const { plan } = await attempt(world, { spec });
    const unmet = plan?.problems.filter(({ code }) => code === "E_NOT_JOINED" || code === "E_NOT_LEFT") ?? [];
    const recover = "quorate recover --gone a@10.64.3.7 --gone b@10.64.3.8";
    expect(unmet.map(({ commands }) => commands?.[0]?.join(" "))).toEqual([recover, recover, recover, recover]);
  });
});

describe("after a restore that was killed", () => {
  async function killed(): Promise<FakeWorld> {
    const world = await running(plain);
    expect((await restore(world, killedIn("replace the old data with the restored data"))).killed).toBe(true);
    return world;
  }

  it("doctor advises only the restore", async () => {
    expect(commandsOf(await doctor(await killed()))).toEqual(["quorate restore"]);
  });

  it("doctor advises to go on undoing it, once that has begun", async () => {
    const world = await killed();
    const isUndoing = (): boolean =>
      world.machines.some(({ files, member }) => /"undone": ?true/.test(files.text(restoreRecordPath(member)) ?? ""));
    const run = await undo(world, { atBoundary: (_count, session) => (isUndoing() ? die(session) : undefined) });
    expect(run.killed).toBe(true);
    expect(commandsOf(await doctor(world))).toEqual(["quorate restore --undo"]);
  });

  it("another fault is named, and its command waits for the restore", async () => {
    const world = await killed();
    world.machine("b").loseData();
    const diagnosis = await doctor(world);
    expect(diagnosis.findings.map(({ id }) => id)).toEqual(["unfinished-restore", "data-missing"]);
    expect(commandsOf(diagnosis).filter((one) => one.startsWith("quorate"))).toEqual([
      "quorate restore",
      "quorate doctor",
    ]);
  });
});

describe("with new peer ports that are not applied yet", () => {
  const newPorts = (spec: Spec): Spec =>
    withEach(spec, ({ peer }) => {
      const url = `http://${peer.address}:20300`;
      return { peer: { ...peer, port: 20_300, url, listen: [url] } };
    });

  it("doctor counts each member once", async () => {
    const world = await running(plain);
    expect(await doctor(world, newPorts(world.spec))).toMatchObject({
      state: "healthy",
      summary: "3 of 3 voters serve, 1 to spare",
    });
  });

  it("a repair that ends with them advises up, and not itself", async () => {
    const world = await running(plain);
    const spec = newPorts(world.spec);
    const observation = await observe(spec, world.session(world.operator, spec), []);
    const left = deviationsFrom({ spec, goal: "rebuilt", version: "3.5.30" }, { observation, unexpectedMembers: [] });
    const ofList = left.filter(({ found }) => found.includes("list"));
    expect(ofList).toHaveLength(6);
    for (const { commands } of ofList) expect(commands).toEqual([["quorate", "up"]]);
  });
});

describe("with a member in the file that has not joined yet", () => {
  it("doctor and status lead with up", async () => {
    const world = await running(plain);
    const spec = onMachines({ a: "a", b: "b", d: "d" }, plain);
    world.add(spec);
    expect(commandsOf(await doctor(world, spec))).toEqual(["quorate up"]);
    expect((await status(world, spec)).commands).toEqual([["quorate", "up"]]);
  });
});

describe("with a new data directory in the file", () => {
  const newDisk = (spec: Spec): Spec => withEach(spec, ({ paths }) => ({ paths: { ...paths, data: "/srv/etcd" } }));

  it("a cluster that serves is healthy", async () => {
    const world = await running(plain);
    expect(await doctor(world, newDisk(world.spec))).toMatchObject({ state: "healthy", findings: [] });
    expect((await status(world, newDisk(world.spec))).state).toBe("healthy");
  });

  it("a stopped member has not lost its data", async () => {
    const world = await running(plain);
    world.machine("b").supervisor.stop();
    const spec = newDisk(world.spec);
    const cause = { id: "not-running", members: ["b"], commands: [["quorate", "up"]] };
    expect((await doctor(world, spec)).findings).toMatchObject([cause]);
    expect((await status(world, spec)).causes).toMatchObject([cause]);
    expect((await attempt(world, { spec })).report?.outcome).toBe("done");
  });

  it.each(["copying", "copied"])("a move that was killed in the phase %s is named, and up ends it", async (phase) => {
    const world = await running(plain);
    const spec = newDisk(world.spec);
    const b = world.machine("b");
    const isInPhase = (): boolean =>
      moveRecordIn(b.files.text(b.member.paths.unit))?.phase === phase && b.supervisor.process === undefined;
    const run = await attempt(world, {
      spec,
      onEvent(_event, session) {
        b.beforeAction = () => (isInPhase() ? die(session) : undefined);
      },
    });
    b.beforeAction = () => undefined;
    expect([run.killed, isInPhase()]).toEqual([true, true]);
    const cause = { id: "unfinished-move", members: ["b"], commands: [["quorate", "up"]] };
    expect((await doctor(world, spec)).findings).toMatchObject([cause]);
    expect((await status(world, spec)).causes).toMatchObject([cause]);
    expect((await attempt(world, { spec })).report?.outcome).toBe("done");
  });
});
