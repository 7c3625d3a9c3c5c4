/** The library's functions for verbs that need hosts and members, tested on a fake world. */
import { beforeEach, describe, expect, it } from "vitest";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { Report } from "../../src/engine/apply/apply.ts";
import { parseJournal } from "../../src/engine/apply/journal.ts";
import { observe } from "../../src/engine/observe/observe.ts";
import { isEmpty, type Goal, type Plan } from "../../src/engine/plan/plan.ts";
import { adviceOf as advise } from "../../src/jobs/advise/collect-advice.ts";
import { hashCheck, health } from "../../src/jobs/connect/ask-health.ts";
import { journalsOfHosts, journalsOfOperator } from "../../src/jobs/run/journals.ts";
import { lockHolders, stealLock } from "../../src/jobs/run/locking.ts";
import { surveyDatabase } from "../../src/jobs/run/survey/survey-database.ts";
import { survey } from "../../src/jobs/run/survey/survey.ts";
import { upgradeTarget, withVersion } from "../../src/jobs/run/survey/upgrade-path.ts";
import { wayBack } from "../../src/jobs/up/way-back.ts";
import { apply, plan } from "../../src/index.ts";
import { FakeWorld, type FakeSession } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const spec = sampleSpec();
const text = (settings: string): string =>
  `name: tutorial\nhosts: local\nmembers: { a: 127.0.0.1, b: 127.0.0.1, c: 127.0.0.1 }\netcd: { version: 3.5.30 ${settings} } # pinned\n`;

let fake: FakeWorld;
let world: FakeSession;

beforeEach(() => {
  fake = new FakeWorld(spec);
  world = fake.session();
});

async function run(goal: Goal = "running", file = text("")): Promise<{ planned: Plan; report: Report | undefined }> {
  const surveyed = await survey(spec, world);
  const planned = plan(surveyed, { goal });
  if (isEmpty(planned)) return { planned, report: undefined };
  return { planned, report: await apply({ spec, world, survey: surveyed, plan: planned, command: "a program", file }) };
}

describe("the library", () => {
  it("creates a cluster, plans no further changes, and stops and destroys it", async () => {
    expect((await run()).report?.outcome).toBe("done");
    expect((await run()).report).toBeUndefined();
    expect((await run("stopped")).report?.outcome).toBe("done");
    expect((await observe(spec, world, [])).etcd["a"]?.state).not.toBe("serving");
    expect((await run("absent")).report?.outcome).toBe("done");
  });

  it("checks health and compares the members' data", async () => {
    await run();
    expect(await health(spec, world)).toMatchObject({ healthy: true });
    expect(await hashCheck(spec, world)).toMatchObject({ verdict: "equal" });
  });

  it("fails to check health before the cluster exists", async () => {
    await expect(health(spec, world)).rejects.toMatchObject({ code: "E_NOT_SERVING" });
    await expect(hashCheck(spec, world)).rejects.toMatchObject({ code: "E_NOT_SERVING" });
  });

  it("gives advice about a member that is down", async () => {
    await run();
    fake.machine("a").powered = false;
    expect((await advise(spec, world)).map(({ member }) => member)).toContain("a");
  });

  it("plans a compaction after a survey of the database", async () => {
    await run();
    const surveyed = await surveyDatabase(await survey(spec, world), world, { keep: 0n });
    expect(plan(surveyed, { goal: "compacted" }).goal).toBe("compacted");
    expect(surveyed.upkeep?.compactTo).toMatch(/^\d*$/);
  });

  it("reads the journals of its runs from this machine and from the hosts", async () => {
    await run();
    const [here] = await journalsOfOperator(world);
    const [there] = await journalsOfHosts(spec, world);
    expect(here?.[0]).toBe(there?.[0]);
    expect(parseJournal(here?.[1] ?? "")[0]).toMatchObject({ type: "run-started", command: "a program" });
  });

  it("finds the cluster file from before a run, and the runs that it undoes", async () => {
    await run("running", text(""));
    await run("stopped");
    await run("running", text(", max-snapshots: 7"));
    const names = [...(await journalsOfOperator(world)).keys()];
    const { past, undone } = await wayBack(world, names.at(-1) ?? "");
    expect(past.file).toBe(text(""));
    expect(undone.map(({ run: name }) => name)).toEqual([names.at(-1)]);
    expect(parseSpec(past.file, { file: "/x/cluster.yaml", cwd: "/x", env: {} }).name).toBe("tutorial");
    await expect(wayBack(world, names[0] ?? "")).rejects.toMatchObject({
      code: "E_NO_WAY_BACK",
      instructions: { commands: [["quorate", "plan"]] },
    });
    await expect(wayBack(world, "1999")).rejects.toMatchObject({ code: "E_NO_RUN" });
  });

  it("chooses the version of an upgrade and writes it to the cluster file", async () => {
    fake.operator.release.others = ["3.5.33", "3.6.11"];
    const version = await upgradeTarget("3.6", spec, world);
    expect(version).toBe("3.6.11");
    expect(withVersion(text(""), version)).toContain("3.6.11");
    expect(withVersion(text(""), version)).toContain("# pinned");
    await expect(upgradeTarget("3.9", spec, world)).rejects.toMatchObject({ code: "E_RELEASE_NOT_FOUND" });
  });

  it("reports the holder of the lock, and takes over the lock", async () => {
    const other = fake.session();
    const holder = { operator: "kim", machine: "k", pid: 7, command: "up", since: "2026-01-01T00:00:00Z", run: "r" };
    await other.host("a").lock(holder, false);
    const held = await lockHolders(spec, world);
    expect(held).toMatchObject([{ member: "a", holder: { operator: "kim" } }]);
    await stealLock(world, held);
    expect(await lockHolders(spec, world)).toEqual([]);
  });
});
