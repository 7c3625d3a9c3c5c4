/** @module-tag slow */
import { beforeEach, describe, expect, it } from "vitest";
import { printTrustProblems } from "../../src/cli/certs/trust-problems.ts";
import { followChange } from "../../src/cli/follow-change.ts";
import { codeOf } from "../../src/cli/print-result.ts";
import { printProof } from "../../src/cli/prove.ts";
import { destroyCluster } from "../../src/cli/verbs/destroy.ts";
import type { ChangeResult } from "../../src/jobs/run/result.ts";
import { up } from "../../src/jobs/up/up.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { fakeTerminal, type FakeTerminal } from "./fake-terminal.ts";
import { screenOf } from "./screen.ts";

describe("planning and applying", () => {
  let world: FakeWorld;
  beforeEach(() => {
    world = new FakeWorld(sampleSpec());
  });

  const runPlan = async (
    terminal: FakeTerminal,
    { consent }: { consent?: () => Promise<void> } = {},
  ): Promise<ChangeResult & { readonly code: number }> => {
    const session = world.session();
    const context = worldContext(world.spec, session, { command: "quorate up" });
    const following = followChange(terminal.session, context, { yes: true });
    const confirm = consent === undefined ? following.confirm : () => consent().then(() => true);
    const result = await up(context, { ...following, confirm }).finally(() => session.close());
    return { ...result, code: codeOf(result) };
  };

  it("prints how to use the cluster after its first start, and not after a later run", async () => {
    const printed = async (): Promise<string> => {
      const terminal = fakeTerminal();
      expect(printProof(terminal.session, await runPlan(terminal))).toBe(0);
      return terminal.out();
    };
    expect(await printed()).toContain("put hello world");
    expect(await printed()).not.toContain("put hello world");
    await attempt(world, { goal: "stopped" });
    const afterStop = await printed();
    expect(afterStop).toContain("is healthy");
    expect(afterStop).not.toContain("put hello world");
  });

  it("fits the health, the hints and the end of destroy into a terminal of 80 columns", async () => {
    const terminal = fakeTerminal({ interactive: true });
    printProof(terminal.session, await runPlan(fakeTerminal()));
    const proof = terminal.out();
    const context = worldContext(world.spec, world.session(), { command: "quorate destroy" });
    await destroyCluster(terminal.session, context, { yes: true, name: world.spec.name });
    const text = proof + terminal.out().slice(terminal.out().lastIndexOf('Cluster "'));
    expect(text).toMatch(/is healthy.*eval "\$\(quorate export etcdctl\)"\n.*removed\. Kept:/s);
    expect(text.split("\n").filter((line) => line.length > 80)).toEqual([]);
  });

  it("shows the plan before it asks", async () => {
    const terminal = fakeTerminal();
    const shown: string[] = [];
    await runPlan(terminal, { consent: async () => void shown.push(terminal.out()) });
    expect(shown[0]).toContain("18 steps in 4 stages on 3 members");
  });

  it("changes nothing when the operator does not confirm", async () => {
    const no = new Error("no");
    await expect(runPlan(fakeTerminal(), { consent: () => Promise.reject(no) })).rejects.toBe(no);
    expect(world.machines.flatMap(({ done }) => done)).toEqual(["probe-routes", "probe-routes", "probe-routes"]);
  });

  it("plans and asks again when the cluster changed before the first step", async () => {
    const terminal = fakeTerminal();
    let asked = 0;
    const consent = async (): Promise<void> => {
      asked += 1;
      if (asked === 1) await attempt(world);
    };
    world.machine("c").powerOff();
    expect(
      (await runPlan(terminal, { consent: async () => (asked === 0 && world.machine("c").powerOn(), consent()) })).code,
    ).toBe(0);
    expect(terminal.err()).toContain("The cluster changed between planning and applying");
  });

  it("waits for a lagging member to catch up before it refuses a change", async () => {
    await attempt(world);
    const desired = sampleSpec({ settings: { "heartbeat-interval": "50" } });
    world.add(desired);
    world.machine("c").lagging = 10_000;
    const session = world.session();
    const { sleep } = session.clock;
    let slept = 0;
    session.clock.sleep = (milliseconds, signal) => {
      slept += 1;
      if (slept === 2) world.machine("c").lagging = 0;
      return sleep.call(session.clock, milliseconds, signal);
    };
    const terminal = fakeTerminal();
    const context = worldContext(desired, session, { command: "quorate up" });
    const result = await up(context, followChange(terminal.session, context, { yes: true }));
    await session.close();
    expect([codeOf(result), result.report?.outcome, terminal.err()]).toEqual([0, "done", ""]);
    expect(slept).toBeGreaterThanOrEqual(2);
  });

  it("returns 0 when all steps are done", async () => {
    expect((await runPlan(fakeTerminal())).code).toBe(0);
  });

  it("returns 0 and prints one sentence when there is nothing to do", async () => {
    await attempt(world);
    const terminal = fakeTerminal();
    expect((await runPlan(terminal)).code).toBe(0);
    expect([terminal.out(), terminal.err()]).toEqual(["Nothing to do: tutorial is as the file says.\n", ""]);
  });

  it("returns 3 when a host is unreachable and the other steps are done", async () => {
    world.machine("c").powerOff();
    const terminal = fakeTerminal();
    expect((await runPlan(terminal)).code).toBe(3);
    expect(terminal.out()).toMatch(/^! c /m);
  });

  it("returns 3 when clients need new certificates first, and then prints only that warning", async () => {
    await attempt(world);
    world.operator.authority.changeCa();
    world.operator.authority.waiting = ["backup"];
    const terminal = fakeTerminal();
    expect((await runPlan(terminal)).code).toBe(3);
    expect(terminal.err().match(/E_[A-Z_]+/g)).toEqual(["E_CA_WAITS"]);
    expect(terminal.err()).toContain("backup");
  });

  it("ends a CA rotation that waits with one warning, also when it is run again", async () => {
    await attempt(world);
    world.operator.authority.changeCa();
    world.operator.authority.waiting = ["backup"];
    for (const terminal of [fakeTerminal(), fakeTerminal()]) {
      expect(printTrustProblems(terminal.session, await runPlan(terminal))).toBe(3);
      expect(terminal.err().match(/E_CA_WAITS/g)).toHaveLength(1);
    }
  });

  it("returns 1 when a problem prevents the plan, and prints the problem", async () => {
    world.machine("a").systemd = undefined;
    const terminal = fakeTerminal();
    expect((await runPlan(terminal)).code).toBe(1);
    expect(terminal.err()).toContain("E_NO_SYSTEMD");
    expect(terminal.out()).toBe("");
  });

  it("prints a failure with the member's log, the health of the cluster and the next step", async () => {
    world.machine("c").supervisor.sabotage = ["etcd: error while loading shared libraries: libc.so.6"];
    const terminal = fakeTerminal();
    expect((await runPlan(terminal)).code).toBe(1);
    const reported = terminal.err();
    expect(reported).toMatch(/^✗ c {2}start etcd as a new member +E_MEMBER_FAILED$/m);
    expect(reported).toMatch(/^ {2}log {6}etcd: error while loading shared libraries/m);
    expect(reported).toMatch(/^ {2}cluster {2}2 of 3 members healthy; a leads; later stages were not started$/m);
    expect(reported).toMatch(/^ {2}next {5}/m);
  });

  it("prints only events with --json", async () => {
    const terminal = fakeTerminal({ json: true });
    await runPlan(terminal);
    const types = terminal
      .out()
      .trim()
      .split("\n")
      .map((line) => (JSON.parse(line) as { type: string }).type);
    expect([types[0], types.at(-1)]).toEqual(["run-started", "run-finished"]);
    expect(terminal.err()).toBe("");
  });

  it("prints an event with --json when there is nothing to do", async () => {
    await attempt(world);
    const terminal = fakeTerminal({ json: true });
    await runPlan(terminal);
    expect(JSON.parse(terminal.out())).toEqual({ format: 1, type: "nothing-to-do", cluster: "tutorial", problems: [] });
  });

  it("stops after the current stage when it is interrupted, and the next run continues", async () => {
    const terminal = fakeTerminal();
    const first = world.machine("a");
    first.beforeAction = (action) => {
      if (action.do === "start") process.emit("SIGINT");
    };
    expect((await runPlan(terminal)).code).toBe(130);
    expect(terminal.err()).toContain("press Ctrl-C again to stop at once");
    expect(terminal.err()).toContain("to continue");
    first.beforeAction = undefined;
    expect((await runPlan(fakeTerminal())).code).toBe(0);
  });

  it("removes its handler of Ctrl-C", async () => {
    const before = process.listenerCount("SIGINT");
    await runPlan(fakeTerminal());
    expect(process.listenerCount("SIGINT")).toBe(before);
  });

  it("updates its lines on a terminal, and leaves one for each stage", async () => {
    const terminal = fakeTerminal({ interactive: true });
    await runPlan(terminal);
    const stages = screenOf(terminal.out()).filter((line) => line.includes("✓"));
    expect(stages.map((line) => line.replace(/^.*✓ /, "").replace(/ {2,}.*$/, ""))).toEqual([
      "prepare the hosts",
      "start the first member",
      "start the other members together",
      "confirm that every member serves",
    ]);
  });
});
