/**
 * A host is lost at each stage after restored or recovered data serves. The operator then does what is advised.
 * @module-tag slow
 */
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { writeEmptyDatabase } from "../../src/data/salvage/data-folder.ts";
import { inWorkFolder } from "../../src/base/files/work-folder.ts";
import { again, byHand } from "../../src/base/errors/advice.ts";
import { generally } from "../../src/base/errors/instructions.ts";
import { followChange } from "../../src/cli/follow-change.ts";
import type { ChangeOptions } from "../../src/jobs/run/options.ts";
import { demandSuccess, type ChangeResult } from "../../src/jobs/run/result.ts";
import { up } from "../../src/jobs/up/up.ts";
import type { Context } from "../../src/jobs/connect/context.ts";
import { restore } from "../../src/jobs/restore/restore.ts";
import type { RestoreOptions } from "../../src/jobs/restore/options.ts";
import { recover } from "../../src/jobs/recover/recover.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { ClientsWorld } from "../fake/clients/clients-world.ts";
import type { FakeWorld } from "../fake/fake-world.ts";
import { adoptedNodes } from "../fake/kubeadm/kubeadm-world.ts";
import { running } from "../fake/restoring.ts";
import { only } from "./changes.ts";
import { continuation, ofFailedRun } from "../../src/engine/apply/rest-of-repair.ts";

type Job = (context: Context, options: ChangeOptions) => Promise<ChangeResult>;

const restoring =
  (choices: RestoreOptions = {}): Job =>
  (context, options) =>
    inWorkFolder(async (folder) => {
      const snapshot = join(folder, "empty.db");
      await writeEmptyDatabase(snapshot);
      return restore(context, { ...options, snapshot, skipHashCheck: true, bumpRevision: 0n, ...choices });
    });

// The fake etcd does not skip revisions.
const recovering: Job = (context, options) => recover(context, { ...options, bumpRevision: 0n });

const advisable: Readonly<Record<string, Job>> = {
  "quorate up": up,
  "quorate recover": recovering,
  "quorate restore --continue": (context, options) => restore(context, { ...options, continue: true }),
};

interface Ran {
  readonly result: ChangeResult;
  readonly stages: readonly string[];
  /** What a terminal and --json have got from the start of the run on. */
  readonly said: string;
}

async function run(world: FakeWorld, job: Job, atStage?: (title: string, stop: () => void) => void): Promise<Ran> {
  const session = world.session();
  const context = worldContext(world.spec, session, { command: "the command that was typed" });
  const terminals = [fakeTerminal(), fakeTerminal({ json: true })];
  const views = terminals.map((terminal) => followChange(terminal.session, context, { yes: true }));
  const stages: string[] = [];
  const stop = new AbortController();
  const texts = (): string[] => terminals.flatMap(({ out, err }) => [out(), err()]);
  let before: string[] = [];
  const result = await job(context, {
    confirm: async () => true,
    signal: stop.signal,
    onEvent(event) {
      for (const view of views) void view.onEvent?.(event);
      if (event.type !== "run" || event.event.type !== "stage-started") return;
      if (stages.push(event.event.title) === 1) before = texts();
      atStage?.(event.event.title, () => stop.abort());
    },
  }).finally(() => session.close());
  const said = texts().map((text, index) => text.slice(before[index]?.length));
  return { result, stages, said: said.join(" ").replaceAll(/\s+/g, " ") };
}

function thrownFor(result: ChangeResult): unknown {
  try {
    return demandSuccess(result);
  } catch (error) {
    return error;
  }
}

/** The fake etcd has no keys. A file in a data directory shares their fate, since a repair moves the whole directory. */
function write(world: FakeWorld, member: string): () => boolean {
  const { files, member: spec } = world.machine(member);
  const path = join(spec.paths.data, "member", "written");
  files.write(path, "later", { mode: "0600", owner: spec.name, group: spec.name });
  return () => files.text(path) === "later";
}

async function pass(world: FakeWorld, ms: number): Promise<void> {
  for (let part = 0; part < 4; part += 1) {
    world.etcd.settle();
    await world.clock.sleep(ms / 4);
  }
}

function switchHost(world: FakeWorld, host: string, isOn: boolean): void {
  if (world instanceof ClientsWorld && host.startsWith("cp")) world.on(host).isReachable = isOn;
  else if (isOn) world.machine(host).powerOn();
  else world.machine(host).powerOff();
}

const withClients = (): Promise<ClientsWorld> =>
  ClientsWorld.running(only("abc", { tls: true }), "{ kubeadm: { hosts: [cp1, cp2] } }");

async function withOneSurvivor(): Promise<FakeWorld> {
  const world = await adoptedNodes();
  await world.loseData("b", "c");
  return world;
}

const cases = [
  { name: "a restore of units", make: running, job: restoring(), hosts: ["a", "c"] },
  { name: "a restore with --anew", make: running, job: restoring({ anew: true }), hosts: ["c"] },
  { name: "a restore of processes", make: () => running({ kind: "process" }), job: restoring(), hosts: ["c"] },
  { name: "a restore with listed clients", make: withClients, job: restoring(), hosts: ["c", "cp1", "cp2"] },
  { name: "a restore of kubeadm's nodes", make: () => adoptedNodes(), job: restoring(), hosts: ["a", "c"] },
  { name: "a recovery of kubeadm's nodes", make: withOneSurvivor, job: recovering, hosts: ["a", "c"] },
];

const repeating = /same command|command again|same call|--anew|--start-over|--undo|quorate restore(?! --continue)/;

/** A repair of a host takes longer than the hour in which a repeated restore is taken for the first one. */
const repairMs = 7_200_000;

describe.each(cases)("$name", ({ make, job, hosts }) => {
  async function lateStages(): Promise<string[]> {
    const { result, stages } = await run(await make(), job);
    expect(result.outcome).toBe("done");
    const first = stages.findIndex((title) => /^start .*for clients|^start the members/.test(title));
    expect(first).toBeGreaterThan(0);
    return [...new Set(stages.slice(first))];
  }

  async function expectAdviceToWork(
    world: FakeWorld,
    { result, said }: Ran,
    what: string,
    mend = (): void => undefined,
  ): Promise<void> {
    const command = result.report?.rest?.commands[0]?.join(" ") ?? "";
    expect(Object.keys(advisable), what).toContain(command);
    expect(said, what).toMatch(/The data is (restored|recovered)/);
    expect(said, what).toContain(command);
    const ofLibrary = JSON.stringify([result.report, result.problems, result.plan.problems]);
    expect(`${said} ${ofLibrary}`, what).not.toMatch(repeating);
    if (result.outcome !== "degraded")
      expect(thrownFor(result), what).toMatchObject({ next: expect.stringContaining(command) });
    const survives = write(world, "a");
    await pass(world, repairMs);
    mend();
    await pass(world, 60_000);
    const next = await run(world, advisable[command] ?? job);
    expect([next.result.outcome, survives()], `${what}: ${next.said}`).toEqual(["done", true]);
    await pass(world, 60_000);
    expect((await run(world, up)).result, what).toMatchObject({
      outcome: "done",
      report: undefined,
      health: { healthy: true },
    });
    if (world instanceof ClientsWorld)
      expect(
        world.clients.map(({ isReady }) => isReady),
        what,
      ).toEqual([true, true]);
  }

  test.each(hosts)("that loses host %s advises what does the rest, and keeps later writes", async (host) => {
    let disturbed = 0;
    for (const stage of await lateStages()) {
      const world = await make();
      const ran = await run(world, job, (title) => void (title === stage && switchHost(world, host, false)));
      if (ran.result.outcome === "done") continue;
      disturbed += 1;
      await expectAdviceToWork(world, ran, stage, () => switchHost(world, host, true));
    }
    expect(disturbed).toBeGreaterThan(0);
  });

  test("that is interrupted advises what does the rest", async () => {
    for (const stage of (await lateStages()).slice(0, -1)) {
      const world = await make();
      await expectAdviceToWork(world, await run(world, job, (title, stop) => void (title === stage && stop())), stage);
    }
  });
});

describe("restore --continue", () => {
  const continuing: Job = (context, options) => restore(context, { ...options, continue: true });

  test("restarts no client for members that only the edited file has", async () => {
    const world = await withClients();
    await run(world, restoring());
    const moved = only("abd", { tls: true });
    const edited = { ...moved, clients: world.spec.clients };
    world.add(edited);
    const starts = world.clients.map((client) => client.starts);
    const context = worldContext(edited, world.session(undefined, edited), { command: "quorate restore --continue" });
    await expect(continuing(context, { confirm: async () => true })).rejects.toMatchObject({
      next: "run `quorate up`",
    });
    expect(world.clients.map((client) => client.starts)).toEqual(starts);
  });

  test("keeps what an error advises against its cause", () => {
    const spec = only("abc");
    const failure = {
      code: "E_CLIENT_ROUTE",
      message: "",
      ...generally(byHand`open the port`, again),
    } as const;
    expect(ofFailedRun(spec, continuation(spec), failure).next).toMatch(
      /; open the port; then run `quorate restore --continue`$/,
    );
  });

  test("goes on without a host that stays away, and finishes on it when it returns", async () => {
    const world = await running();
    await run(world, restoring(), (title) => void (title === "finish the restore" && world.machine("c").powerOff()));
    const survives = write(world, "a");
    await pass(world, repairMs);
    const without = await run(world, continuing);
    expect(without.result.outcome).toBe("degraded");
    expect(without.said).toContain("quorate restore --continue");
    expect(without.said).not.toMatch(repeating);
    world.machine("c").powerOn();
    await pass(world, 60_000);
    expect([(await run(world, continuing)).result.outcome, survives()]).toEqual(["done", true]);
  });

  test("starts the API servers without a member's host that was lost at the start of the members", async () => {
    const world = await withClients();
    await run(
      world,
      restoring(),
      (title) => void (title.startsWith("start the members") && world.machine("c").powerOff()),
    );
    expect(world.clients.map(({ isReady }) => isReady)).toEqual([false, false]);
    await pass(world, 60_000);
    expect((await run(world, continuing)).result.outcome).toBe("degraded");
    expect(world.clients.map(({ isReady }) => isReady)).toEqual([true, true]);
  });

  test("has nothing to do after a restore that has ended, unlike the command that began it", async () => {
    const world = await running();
    await run(world, restoring());
    const survives = write(world, "a");
    expect((await run(world, continuing)).result).toMatchObject({ outcome: "done", report: undefined });
    expect(survives()).toBe(true);
    await run(world, restoring());
    expect(survives()).toBe(false);
  });

  test("begins no restore", async () => {
    const world = await running();
    await expect(run(world, continuing)).rejects.toThrow("there is no restore to continue");
    await expect(run(world, restoring({ continue: true }))).rejects.toThrow("--continue begins no restore");
  });
});

test("the command that began an unfinished restore still resumes it", async () => {
  const world = await running();
  await inWorkFolder(async (folder) => {
    const snapshot = join(folder, "empty.db");
    await writeEmptyDatabase(snapshot);
    await run(world, restoring({ snapshot }), (title, stop) => void (title.startsWith("start the members") && stop()));
    const survives = write(world, "a");
    expect([(await run(world, restoring({ snapshot }))).result.outcome, survives()]).toEqual(["done", true]);
  });
});
