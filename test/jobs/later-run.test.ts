import { beforeEach, describe, expect, it } from "vitest";
import { survey, planOf } from "../../src/jobs/run/survey/survey.js";
import { attempt } from "../fake/attempt.js";
import { FakeWorld } from "../fake/fake-world.js";
import { sampleSpec } from "../fake/sample-spec.js";
import { laterRun, laterRunProblem, type LaterRun } from "../../src/jobs/run/survey/later-run.js";

describe("a run of another operator", () => {
  const spec = sampleSpec();
  let world: FakeWorld;
  beforeEach(async () => {
    world = new FakeWorld(spec);
    expect((await attempt(world)).report?.outcome).toBe("done");
  });
  /** @param journals in the records of this operator, by run */
  const laterRunFor = async (journals: Readonly<Record<string, string>>): Promise<LaterRun | undefined> => {
    const session = world.session();
    const { observation } = await survey(spec, session);
    const ledger = { runs: async () => Object.keys(journals), read: async (run: string) => journals[run] ?? "" };
    return laterRun(spec, { ledger, host: session.host.bind(session) }, observation);
  };
  const journal = (goal: string): string => JSON.stringify({ type: "run-started", plan: { goal } });

  it("is found on the hosts, with its command", async () => {
    const [run] = await world.operator.ledger.runs();
    expect(await laterRunFor({})).toMatchObject({ run, command: "quorate up", sameFile: "unknown" });
    expect(await laterRunFor({ "0000-earlier": journal("running") })).toMatchObject({ run });
  });

  it("is not reported when it is this operator's own run, or when this operator applied a file later", async () => {
    const [run = ""] = await world.operator.ledger.runs();
    expect(await laterRunFor({ [run]: await world.operator.ledger.read(run) })).toBeUndefined();
    expect(await laterRunFor({ "9999-later": journal("running") })).toBeUndefined();
  });

  it("is not reported for members that were found without a cluster file", async () => {
    const session = world.session();
    const { observation } = await survey(spec, session);
    const records = { ledger: { runs: async () => [], read: async () => "" }, host: session.host.bind(session) };
    expect(await laterRun({ ...spec, machines: {} as never }, records, observation)).toBeUndefined();
  });

  it("is still found after later runs that applied no file", async () => {
    const [run] = await world.operator.ledger.runs();
    expect((await attempt(world, { goal: "stopped" })).report?.outcome).toBe("done");
    expect(await laterRunFor({ "9999-later": journal("defragmented") })).toMatchObject({ run, command: "quorate up" });
  });

  it("is reported only by a plan with changes", async () => {
    const later = {
      run: "r",
      operator: "alice",
      machine: "laptop",
      command: "quorate up",
      at: "t",
      sameFile: "no",
    } as const;
    const surveyed = { ...(await survey(spec, world.session())), later };
    expect(planOf(surveyed).problems).toEqual([]);
    expect(planOf(surveyed, { goal: "stopped" }).problems).toMatchObject([
      { code: "E_LATER_CHANGE", severity: "warn", message: expect.stringContaining("alice on laptop") },
    ]);
  });

  it("names the sections that differ", () => {
    const later = { run: "r", operator: "a", machine: "m", command: "c", at: "t", sameFile: "no" } as const;
    const [problem] = laterRunProblem(spec, { ...later, sections: ["etcd", "backup"] });
    expect(problem?.message).toContain("differs from yours in etcd and backup;");
  });

  it("causes a warning unless it is known to have applied the same cluster file", () => {
    const later = { run: "r", operator: "a", machine: "m", command: "c", at: "t" };
    expect(laterRunProblem(spec, { ...later, sameFile: "yes" })).toEqual([]);
    expect(laterRunProblem(spec, { ...later, sameFile: "unknown" })).toMatchObject([
      { code: "E_LATER_CHANGE", severity: "warn", message: expect.stringContaining("cannot be compared") },
    ]);
  });
});
