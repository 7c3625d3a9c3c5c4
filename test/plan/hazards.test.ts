/**
 * Each hazard has its code, and its severity decides whether anything is planned.
 * @module-tag slow
 */
import { beforeAll, describe, expect, it } from "vitest";
import { QuorateError, type ErrorCode } from "../../src/base/errors/errors.ts";
import type { Plan, Problem } from "../../src/engine/plan/plan.ts";
import { refused } from "../../src/engine/plan/plan.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { settledPlan } from "../../src/jobs/run/settled-plan.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import type { FakeMachine } from "../fake/fake-machine.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { arrange, formOnce, type Formed } from "../properties/arrange.ts";

async function planned(world: FakeWorld, spec: Spec = world.spec): Promise<Plan> {
  return planOf(await survey(spec, world.session()));
}

interface Case {
  readonly label: string;
  readonly code: ErrorCode;
  readonly severity?: Problem["severity"];
  readonly change: (machine: FakeMachine) => void;
  readonly message?: RegExp;
  readonly spec?: Spec;
}

const machineCases: readonly Case[] = [
  { label: "an unknown architecture", code: "E_ARCH", change: (m) => (m.arch = "riscv64"), message: /riscv64/ },
  { label: "a login that is not root", code: "E_NOT_ROOT", change: (m) => (m.root = false) },
  {
    label: "a machine without systemd",
    code: "E_NO_SYSTEMD",
    change: (m) => (m.systemd = undefined),
    message: /PID 1/,
  },
  { label: "an old systemd", code: "E_NO_SYSTEMD", change: (m) => (m.systemd = 219), message: /219/ },
  {
    label: "no openssl where keys are generated on the host",
    code: "E_NO_OPENSSL",
    change: (m) => (m.openssl = false),
    spec: sampleSpec({ keysOn: "host" }),
  },
  {
    label: "little memory",
    code: "E_MEMORY",
    severity: "warn",
    change: (m) => (m.memoryTotal = 300 * 2 ** 20),
    message: /300 MiB/,
  },
  { label: "a full disk", code: "E_NO_SPACE", change: (m) => (m.freeBytes = 10 * 2 ** 20), message: /10 MiB free/ },
  { label: "a read-only disk", code: "E_READ_ONLY", change: (m) => (m.readOnly = true) },
  { label: "a disk that is mounted with noexec", code: "E_NOEXEC", change: (m) => (m.noExec = true) },
  {
    label: "a clock that is ahead",
    code: "E_CLOCK_SKEW",
    change: (m) => (m.clockSkew = 9_400),
    message: /9\.4 s ahead/,
  },
  {
    label: "a clock that is behind",
    code: "E_CLOCK_SKEW",
    change: (m) => (m.clockSkew = -3_600_000),
    message: /3600\.0 s behind/,
  },
  {
    label: "an address that is not the host's",
    code: "E_ADDRESS_NOT_HERE",
    change: (m) => (m.addresses = ["127.0.0.1", "10.0.0.1"]),
    message: /10\.64\.3\.8.*10\.0\.0\.1/,
  },
  {
    label: "a port that another process uses",
    code: "E_PORT_TAKEN",
    change: (m) => (m.unexpectedMembers = [{ port: 2379, pid: 812, command: "consul" }]),
    message: /2379 on b is taken by consul \(pid 812\)/,
  },
  {
    label: "the machine of another member",
    code: "E_SAME_MACHINE",
    change: (m) => (m.machineId = "machine-a"),
    message: /a and b are the same machine/,
  },
];

describe("a port", () => {
  it.each([
    ["with an unknown owner is a transient problem", undefined, true],
    ["of another program is a permanent problem", "consul", undefined],
  ])("%s", async (_, command, passing) => {
    const world = new FakeWorld(sampleSpec());
    world.machine("b").unexpectedMembers = [{ port: 2379, pid: command === undefined ? undefined : 812, command }];
    const [problem] = (await planned(world)).problems;
    expect(problem).toMatchObject({ code: "E_PORT_TAKEN", severity: "refuse" });
    expect(problem?.passing).toBe(passing);
  });

  it("is reported once when its process listens on several addresses", async () => {
    const world = new FakeWorld(sampleSpec());
    world.machine("b").unexpectedMembers = [1, 2].map(() => ({ port: 2379, pid: 812, command: "consul" }));
    expect((await planned(world)).problems.map(({ message }) => message)).toEqual([
      "port 2379 on b is taken by consul (pid 812)",
    ]);
  });
});

describe("an unsuitable machine", () => {
  it.each(machineCases)(
    "$label: $code",
    async ({ code, severity = "refuse", change, message = /b/, spec = sampleSpec() }) => {
      const world = new FakeWorld(spec);
      change(world.machine("b"));
      const plan = await planned(world);
      expect(plan.problems.length).toBeGreaterThan(0);
      for (const problem of plan.problems) {
        expect([problem.code, problem.severity, problem.member]).toEqual([code, severity, "b"]);
        expect(problem.message).toMatch(message);
      }
      expect(refused(plan)).toBe(severity === "refuse");
      expect(plan.stages.length > 0).toBe(severity !== "refuse");
    },
  );

  it("names the fields to correct when it lacks the member's address", async () => {
    const world = new FakeWorld(sampleSpec());
    world.machine("b").addresses = ["127.0.0.1", "10.0.0.1"];
    expect((await planned(world)).problems.map(({ next }) => next)).toEqual([
      "in the entry of b in the cluster file, correct `address`, or behind NAT set `client.listen` and `peer.listen` to an address of the machine",
    ]);
  });

  it("is reported together with the problems of all other machines", async () => {
    const world = new FakeWorld(sampleSpec());
    const [a, b, c] = world.machines;
    if (a === undefined || b === undefined || c === undefined) throw new Error("three machines");
    a.arch = "mips";
    b.root = false;
    b.readOnly = true;
    c.clockSkew = 60_000;
    const codes = new Set((await planned(world)).problems.map((problem) => `${problem.member} ${problem.code}`));
    expect(codes).toEqual(new Set(["a E_ARCH", "b E_NOT_ROOT", "b E_READ_ONLY", "c E_CLOCK_SKEW"]));
  });

  it("causes only a warning when its clock is wrong and the cluster exists", async () => {
    const world = await arrange(await formOnce(sampleSpec()), ["running", "running", "running"], true);
    world.machine("b").clockSkew = 60_000;
    world.machine("b").supervisor.die();
    const plan = await planned(world);
    expect(plan.problems.map(({ code, severity }) => [code, severity])).toEqual([["E_CLOCK_SKEW", "warn"]]);
    expect(plan.stages.length).toBeGreaterThan(0);
  });

  it("is not checked again, except for its clock, once its member runs", async () => {
    const world = await arrange(await formOnce(sampleSpec()), ["running", "running", "running"], true);
    for (const machine of world.machines)
      Object.assign(machine, { memoryTotal: 1, freeBytes: 0, noExec: true, systemd: 219 });
    expect((await planned(world)).problems).toEqual([]);
  });
});

describe("a host that does not answer", () => {
  it.each([
    "E_HOST_UNREACHABLE",
    "E_HOST_LOST",
    "E_HOST_SILENT",
    "E_SSH_REFUSED",
    "E_SSH_TIMEOUT",
    "E_SSH_NO_ROUTE",
  ] as const)("is skipped when it is down: %s", async (code) => {
    const world = new FakeWorld(sampleSpec());
    const session = world.session();
    const surveyed = await survey(world.spec, session);
    const away = { reach: "unreachable" as const, error: new QuorateError(code, "c: no answer") };
    const plan = planOf({
      ...surveyed,
      observation: { ...surveyed.observation, hosts: { ...surveyed.observation.hosts, c: away } },
    });
    expect(plan.problems.map((problem) => [problem.code, problem.severity])).toEqual([[code, "degraded"]]);
    expect(new Set(plan.stages.flatMap(({ steps }) => steps.map(({ member }) => member)))).toEqual(new Set(["a", "b"]));
  });

  it.each(["E_SSH_HOST_KEY_CHANGED", "E_SSH_DENIED", "E_SSH_NAME"] as const)(
    "prevents the whole plan when the operator can resolve the cause: %s",
    async (code) => {
      const world = new FakeWorld(sampleSpec());
      const surveyed = await survey(world.spec, world.session());
      const away = { reach: "unreachable" as const, error: new QuorateError(code, "c: no") };
      const plan = planOf({
        ...surveyed,
        observation: { ...surveyed.observation, hosts: { ...surveyed.observation.hosts, c: away } },
      });
      expect([refused(plan), plan.stages]).toEqual([true, []]);
    },
  );
});

describe("a cluster that differs from the file", () => {
  let formed: Formed;
  beforeAll(async () => {
    formed = await formOnce(sampleSpec());
  });

  it.each<[string, Spec]>([
    ["another setting", sampleSpec({ settings: { "heartbeat-interval": "50" } })],
    ["another version", sampleSpec({ version: "3.5.31" })],
    ["more open files", { ...sampleSpec(), service: { ...sampleSpec().service, openFiles: 1_000_000 } }],
  ])("is restarted one member at a time, the leader last: %s", async (_, spec) => {
    const world = await arrange(formed, ["running", "running", "running"], true);
    const plan = await planned(world, spec);
    expect(plan.problems.filter(({ severity }) => severity !== "warn")).toEqual([]);
    const steps = plan.stages.flatMap((stage) => stage.steps.map(({ kind, member }) => `${kind} ${member}`));
    expect(steps.slice(-4)).toEqual(["restart-member b", "restart-member c", "move-leader a", "restart-member a"]);
  });

  it("is refused when it has a member that is not in the file", async () => {
    const world = await arrange(formed, ["running", "running", "running"], true);
    const plan = await planned(world, sampleSpec({ members: 2 }));
    expect(plan.problems.map(({ code, severity }) => [code, severity])).toEqual([["E_MEMBERSHIP", "refuse"]]);
  });

  it("is started with the new settings when it is stopped", async () => {
    const world = await arrange(formed, ["stopped", "stopped", "stopped"], true);
    const plan = await planned(world, sampleSpec({ settings: { "heartbeat-interval": "50" } }));
    expect(plan.problems).toEqual([]);
    expect(plan.stages.map(({ title }) => title)).toEqual([
      "prepare the hosts",
      "start the first member",
      "start the other members together",
    ]);
  });
});

describe("an unknown member after --remove", () => {
  const removal = async (world: FakeWorld, name: string, spec = world.spec) => {
    const { plan } = await settledPlan(spec, world.session(world.operator, spec), { remove: [name] });
    return plan.problems.find(({ message }) => message.startsWith(`--remove ${name}: `));
  };

  it("is refused, and the possible names are listed", async () => {
    const world = new FakeWorld(sampleSpec());
    expect(await removal(world, "typo")).toMatchObject({
      code: "E_USAGE",
      severity: "refuse",
      expected: "none: every member is in the cluster file",
    });
    await attempt(world);
    expect(await removal(world, "typo", sampleSpec({ members: 2 }))).toMatchObject({
      severity: "refuse",
      expected: "c",
    });
  });

  it("causes only a warning if it was a member before, so that the command can be repeated", async () => {
    const world = new FakeWorld(sampleSpec());
    await attempt(world);
    const less = sampleSpec({ members: 2 });
    await attempt(world, { spec: less });
    expect(await removal(world, "c", less)).toMatchObject({ severity: "warn" });
    expect(await removal(world, "typo", less)).toMatchObject({ severity: "refuse" });
  });

  it("causes only a warning while no member serves the member list", async () => {
    const world = new FakeWorld(sampleSpec());
    await attempt(world);
    for (const machine of world.machines) machine.supervisor.stop();
    expect(await removal(world, "8e9e05c52164694d")).toMatchObject({
      severity: "warn",
      message: expect.stringContaining("no member serves") as string,
    });
  });
});
