/**
 * What `plan` and `up` make of systemd's drop-ins on quorate's own units.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { status } from "../../src/jobs/status/status.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { nothingToDo } from "../../src/render/plan-text.ts";
import { attempt, type Attempt } from "../fake/attempt.ts";
import { restore, running } from "../fake/restoring.ts";
import { addDropIn, dropInPath, removeDropIn, replaceCommand, restartByHand } from "../fake/with-drop-in.ts";
import { only } from "./changes.ts";
import { Scenario } from "./scenario.ts";

const secure = (names: string): Spec => only(names, { tls: true });
const three = secure("abc");
const withSetting = (settings: Record<string, string>): Spec => ({
  ...three,
  etcd: { ...three.etcd, settings: { ...three.etcd.settings, ...settings } },
});
const withoutClientAuth = (command: string): string => `${command} --client-cert-auth=false`;

async function formed(): Promise<Scenario> {
  const scenario = new Scenario(three);
  await scenario.formed();
  return scenario;
}

/** A cluster whose member b runs without client authentication. */
async function overridden(): Promise<Scenario> {
  const scenario = await formed();
  replaceCommand(scenario.world.machine("b"), withoutClientAuth);
  restartByHand(scenario.world.machine("b"));
  scenario.world.etcd.settle();
  await scenario.world.clock.sleep(10_000);
  return scenario;
}

const problemsOf = ({ plan }: Attempt): string[] =>
  (plan?.problems ?? []).map(({ code, member = "-", severity }) => `${code} ${member} ${severity}`);
const stepsOf = ({ plan }: Attempt): string[] =>
  (plan?.stages ?? []).flatMap(({ steps }) => steps.map(({ kind, member }) => `${kind} ${member}`));
const messageOf = ({ plan }: Attempt, code: string): string | undefined =>
  plan?.problems.find((problem) => problem.code === code)?.message;
const pidsOf = ({ world }: Scenario): (number | undefined)[] =>
  world.machines.map(({ supervisor }) => supervisor.process?.pid);

describe("a drop-in that replaces the command", () => {
  it("is named with its path and the difference, and the cluster is not as the file says", async () => {
    const planned = await (await overridden()).up();
    expect([stepsOf(planned), problemsOf(planned)]).toEqual([[], ["E_DROP_IN b degraded"]]);
    expect(messageOf(planned, "E_DROP_IN")).toBe(
      `${dropInPath} on the host of b overrides the cluster file: --client-cert-auth is false instead of true`,
    );
    expect(planned.plan && nothingToDo(planned.plan)).toMatch(/^tutorial differs from its file/);
  });

  it("is named before it takes effect, and nothing is restarted for it", async () => {
    const scenario = await formed();
    replaceCommand(scenario.world.machine("b"), withoutClientAuth);
    const planned = await scenario.up();
    expect([stepsOf(planned), problemsOf(planned)]).toEqual([[], ["E_DROP_IN b degraded"]]);
    expect(messageOf(planned, "E_DROP_IN")).toContain("The running etcd still has the arguments of the cluster file");
  });

  it("is named together with a process that has a third set of arguments", async () => {
    const scenario = await overridden();
    replaceCommand(scenario.world.machine("b"), (command) => `${command} --log-level=debug`);
    expect(messageOf(await scenario.up(), "E_DROP_IN")).toMatch(
      /--log-level is added, with the value debug. The running etcd .*--client-cert-auth is false instead of true/,
    );
  });

  it("is only a warning while it has the arguments of the file", async () => {
    const scenario = await formed();
    replaceCommand(scenario.world.machine("b"), (command) => command);
    expect(problemsOf(await scenario.up())).toEqual(["E_DROP_IN b warn"]);
  });

  it("lets `up` do the rest, which ends as a partial success and is recorded", async () => {
    const scenario = await overridden();
    const done = await scenario.up({ spec: secure("abcd") });
    expect(stepsOf(done)).toContain("promote-member d");
    expect(done.report?.outcome).toBe("degraded");
    expect(done.report?.deviations.map(({ member, dropIns }) => [member, dropIns])).toEqual([["b", [dropInPath]]]);
    const removed = await scenario.up({ spec: three });
    expect(stepsOf(removed)).toContain("retire-member d");
    expect((await scenario.world.operator.ledger.knownMembers()).map(({ name }) => name)).toEqual(["a", "b", "c"]);
  });

  it("is met by a new member on a host that has it already", async () => {
    const scenario = await formed();
    scenario.world.add(secure("abcd"));
    addDropIn(scenario.world.machine("d"), "ExecStart=", "ExecStart=/usr/bin/etcd --name=d --data-dir=/srv/old");
    expect(problemsOf(await scenario.up({ spec: secure("abcd") }))).toContain("E_DROP_IN_BLOCKS d refuse");
  });
});

describe("a change that a drop-in would swallow", () => {
  it.each([
    ["a new setting", withSetting({ "snapshot-count": "5000" }), "--snapshot-count"],
    ["a new version", { ...three, etcd: { ...three.etcd, version: "3.5.31" } }, "the program"],
  ])("is refused before any restart: %s", async (_, spec, named) => {
    const scenario = await overridden();
    const before = pidsOf(scenario);
    const refused = await scenario.up({ spec });
    expect([stepsOf(refused), pidsOf(scenario)]).toEqual([[], before]);
    expect(problemsOf(refused)).toContain("E_DROP_IN_BLOCKS b refuse");
    expect(messageOf(refused, "E_DROP_IN_BLOCKS")).toContain(dropInPath);
    expect(messageOf(refused, "E_DROP_IN_BLOCKS")).toContain(named);
  });

  it("does not keep a stopped member from being started", async () => {
    const scenario = await overridden();
    scenario.world.machine("c").supervisor.stop();
    const [a, b] = pidsOf(scenario);
    const done = await scenario.up({ spec: withSetting({ "snapshot-count": "5000" }) });
    expect(stepsOf(done)).toEqual(["install-unit c", "start-member c"]);
    expect([done.report?.outcome, pidsOf(scenario)]).toEqual(["degraded", [a, b, expect.any(Number)]]);
    expect(problemsOf(done)).toContain("E_DROP_IN_BLOCKS - degraded");
  });

  it("is made when the drop-in has the new value already", async () => {
    const scenario = await formed();
    replaceCommand(scenario.world.machine("b"), (command) => `${command} --snapshot-count=5000`);
    const done = await scenario.up({ spec: withSetting({ "snapshot-count": "5000" }) });
    expect([done.report?.outcome, problemsOf(done)]).toEqual(["done", ["E_DROP_IN b warn"]]);
  });

  it("is refused for a limit too, which is not named otherwise", async () => {
    const scenario = await formed();
    addDropIn(scenario.world.machine("b"), "LimitNOFILE=1000000");
    expect(problemsOf(await scenario.up())).toEqual([]);
    const spec = { ...three, service: { ...three.service, openFiles: 8_000 } };
    expect(problemsOf(await scenario.up({ spec }))).toEqual(["E_DROP_IN_BLOCKS b refuse"]);
  });
});

describe("a process with other arguments than the file, and no drop-in", () => {
  it("is restarted once after its drop-in was removed", async () => {
    const scenario = await overridden();
    removeDropIn(scenario.world.machine("b"));
    const done = await scenario.up();
    expect([stepsOf(done), done.report?.outcome]).toEqual([["restart-member b"], "done"]);
    expect(done.plan?.stages[0]?.steps[0]).toMatchObject({ why: "--client-cert-auth is false instead of true" });
    expect(stepsOf(await scenario.up())).toEqual([]);
  });

  it.each([
    ["is restarted if it was started by an edited unit", true, ["restart-member b"]],
    ["is not assumed because the unit was edited after the start", false, ["install-unit b"]],
  ])("%s", async (_, isRestarted, steps) => {
    const scenario = await formed();
    const machine = scenario.world.machine("b");
    const { unit } = machine.member.paths;
    const edited = (machine.files.text(unit) ?? "").replace(/^ExecStart=.*/m, withoutClientAuth);
    machine.files.write(unit, edited, { mode: "0644", owner: "root", group: "root" });
    machine.supervisor.reload();
    if (isRestarted) restartByHand(machine);
    const done = await scenario.up();
    expect([stepsOf(done), done.report?.outcome]).toEqual([steps, "done"]);
  });
});

it.each(["3.5.30", "3.6.16"])("a member of %s that a restore has started needs no restart", async (version) => {
  const world = await running({ version });
  expect((await restore(world)).report?.outcome).toBe("done");
  expect(stepsOf(await attempt(world))).toEqual([]);
});

describe("a start", () => {
  it("is not blocked by a drop-in with other settings", async () => {
    const scenario = await overridden();
    scenario.world.machine("b").supervisor.stop();
    const done = await scenario.up();
    expect([stepsOf(done), done.report?.outcome]).toEqual([["start-member b"], "degraded"]);
  });

  it("by `restart` is done, with a warning", async () => {
    const done = await attempt((await overridden()).world, { goal: "restarted", only: ["b"] });
    expect([done.report?.outcome, problemsOf(done)]).toEqual(["done", ["E_DROP_IN b warn"]]);
  });

  it.each(["--data-dir=/srv/etcd", "--name=other", "--force-new-cluster", "--initial-cluster-state=new"])(
    "is refused when the drop-in sets %s",
    async (flag) => {
      const scenario = await formed();
      const machine = scenario.world.machine("b");
      replaceCommand(machine, (command) => `${command} ${flag}`);
      expect(problemsOf(await scenario.up())).toEqual(["E_DROP_IN b degraded"]);
      const restarted = await attempt(scenario.world, { goal: "restarted" });
      expect(problemsOf(restarted)).toContain("E_DROP_IN_BLOCKS b refuse");
      machine.supervisor.stop();
      const refused = await scenario.up();
      expect([stepsOf(refused), problemsOf(refused)]).toEqual([[], ["E_DROP_IN_BLOCKS b refuse"]]);
    },
  );
});

describe("a repair", () => {
  it("replaces a member that has lost its data", async () => {
    const scenario = await overridden();
    scenario.world.machine("b").loseData();
    const done = await scenario.up({ replaceData: ["b"] });
    expect(stepsOf(done)).toContain("promote-member b");
    expect(done.report?.deviations.map(({ dropIns }) => dropIns)).toEqual([[dropInPath]]);
  });

  it("renews certificates, also beside a drop-in with another data directory", async () => {
    const scenario = new Scenario(three);
    scenario.world.operator.authority.shortLived = true;
    await scenario.formed();
    scenario.world.operator.authority.shortLived = false;
    replaceCommand(scenario.world.machine("b"), (command) => `${command} --data-dir=/srv/etcd`);
    const renewed = await attempt(scenario.world, { goal: "renewed" });
    expect(stepsOf(renewed)).toContain("renew-trust b");
    expect([renewed.report?.outcome, problemsOf(renewed)]).toEqual(["done", []]);
  });

  it("restores a backup, with a warning", async () => {
    const world = await running();
    replaceCommand(world.machine("b"), withoutClientAuth);
    const done = await restore(world);
    expect([done.report?.outcome, problemsOf(done)]).toEqual(["done", ["E_DROP_IN b warn"]]);
  });

  it("is refused with a fence that the drop-in would leave open", async () => {
    const world = await running();
    replaceCommand(world.machine("b"), withoutClientAuth);
    const refused = await restore(world, { fence: true });
    expect([stepsOf(refused), messageOf(refused, "E_DROP_IN_BLOCKS")]).toEqual([
      [],
      expect.stringContaining("--listen-client-urls"),
    ]);
  });
});

describe("`status`", () => {
  const overridesIn = async ({ world }: Scenario): Promise<string[]> => {
    const found = await status(worldContext(world.spec, world.session(), { command: "quorate status" }));
    return (found.overrides ?? []).map(({ code, member, message }) => `${code} ${member}: ${message}`);
  };

  it("names the drop-in, and after its removal the process", async () => {
    const scenario = await overridden();
    expect(await overridesIn(scenario)).toEqual([expect.stringMatching(/^E_DROP_IN b: \S+override\.conf .*is false/)]);
    removeDropIn(scenario.world.machine("b"));
    expect(await overridesIn(scenario)).toEqual([expect.stringMatching(/^E_OTHER_ARGUMENTS b: .*is false/)]);
    await scenario.up();
    expect(await overridesIn(scenario)).toEqual([]);
  });
});

it("a drop-in for limits and a proxy stays silent, and its password reaches no plan or event", async () => {
  const scenario = await formed();
  const proxy = "Environment=HTTPS_PROXY=http://ops:hunter2@proxy.invalid:3128";
  addDropIn(scenario.world.machine("b"), proxy, "LimitNOFILE=1000000", "MemoryMax=8G", "CPUWeight=500");
  const done = await scenario.up({ spec: withSetting({ "snapshot-count": "5000" }) });
  expect([done.report?.outcome, problemsOf(done)]).toEqual(["done", []]);
  expect(JSON.stringify([done.plan, done.events])).not.toContain("hunter2");
});

describe("quorate never deletes a drop-in", () => {
  const remove = (scenario: Scenario, what: string): Promise<Attempt> =>
    what === "cluster" ? scenario.destroy() : scenario.up({ spec: secure("ac") });

  it.each(["cluster", "member"])("when the %s is removed", async (what) => {
    const scenario = await overridden();
    const { files } = scenario.world.machine("b");
    const text = files.text(dropInPath);
    expect([(await remove(scenario, what)).report?.outcome, files.text(dropInPath)]).toEqual(["done", text]);
  });

  it.each([
    ["cluster", "/usr/lib/systemd/system/etcd.service.d/override.conf"],
    ["member", "/usr/lib/systemd/system/etcd.service.d/override.conf"],
    ["cluster", dropInPath],
    ["member", dropInPath],
  ])("nor fails when the %s is removed, and one has the name of the adopted %s", async (what, earlier) => {
    const scenario = await formed();
    const machine = scenario.world.machine("b");
    const { files } = machine;
    const file = { mode: "0644", owner: "root", group: "root" };
    const marker = "/var/lib/quorate/tutorial/member.json";
    const adopted = { process: "p", unit: "u", config: "c", dropIns: [earlier] };
    files.write(marker, JSON.stringify({ ...(JSON.parse(files.text(marker) ?? "") as object), adopted }), file);
    addDropIn(machine, "LimitNOFILE=1000000");
    if (earlier === dropInPath) files.write(`${earlier}.before-quorate`, "[Service]", file);
    expect((await remove(scenario, what)).report?.outcome).toBe("done");
    expect(files.text(dropInPath)).toContain("LimitNOFILE");
  });
});
