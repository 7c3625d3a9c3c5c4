import { beforeEach, describe, expect, it } from "vitest";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { planLines, type PlanLayout } from "../../src/render/plan-text.ts";
import { plain } from "../../src/render/style.ts";
import { planOf, survey, type PlanOptions, type Survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

describe("planLines", () => {
  let world: FakeWorld;
  beforeEach(() => {
    world = new FakeWorld(sampleSpec());
  });

  const layout = (more: Partial<PlanLayout> = {}): PlanLayout => ({
    style: plain,
    width: 80,
    versionSource: "the cluster file",
    ...more,
  });
  const surveyAndPlan = async (options: PlanOptions = {}): Promise<{ surveyed: Survey; plan: Plan }> => {
    const surveyed = await survey(world.spec, world.session());
    return { surveyed, plan: planOf(surveyed, options) };
  };
  const golden = (lines: readonly string[], name: string): Promise<void> =>
    expect(`${lines.join("\n")}\n`).toMatchFileSnapshot(`__golden__/${name}.txt`);

  it("names the size below which defrag leaves a file alone", async () => {
    await attempt(world);
    const { plan } = await surveyAndPlan({ goal: "defragmented" });
    expect(planLines(plan, layout()).join(" ")).toMatch(/over 100 ?MiB \(--size-above\)/);
  });

  it.each([
    [0, /\+ create 1 key\n[^]* on 1 member\.$/],
    [2, /! create 1 key and delete 2 keys +moves or removes data\n[^]*; 1 moves or removes data\.$/],
  ])("says only what happens to keys when %i are deleted", async (deleted, expected) => {
    const { plan } = await surveyAndPlan();
    const keys = { source: "", prefix: "", digest: "", created: 1, overwritten: 0, deleted };
    const stages: Plan["stages"] = [{ title: "", quorum: "", steps: [{ kind: "write-keys", member: "a", ...keys }] }];
    expect(planLines({ ...plan, stages }, layout()).join("\n")).toMatch(expected);
  });

  it("prints a first start by host, with the risks and the quorum after each stage", async () => {
    const { plan } = await surveyAndPlan();
    await golden(planLines(plan, layout()), "first-start");
  });

  it("prints the diff of a file that was edited on a host", async () => {
    await attempt(world);
    const unit = world.spec.members[1]?.paths.unit ?? "";
    const text = world.machine("b").files.text(unit) ?? "";
    world.machine("b").files.write(unit, text.replace(/^LimitNOFILE=.*$/m, "LimitNOFILE=1024"), {
      mode: "0644",
      owner: "root",
      group: "root",
    });
    const { surveyed, plan } = await surveyAndPlan();
    const textOf = (member: string, path: string): string | undefined => {
      const host = surveyed.observation.hosts[member];
      return host?.reach === "reachable" ? host.texts[path] : undefined;
    };
    const lines = planLines(plan, layout({ textOf }));
    expect(lines[3]).toBe(" 1 prepare the hosts");
    expect(lines.slice(4, 6).map((line) => line.trim())).toEqual([
      "b",
      "+ write /etc/systemd/system/etcd.service and enable it",
    ]);
    expect(lines.filter((line) => /^ {9}[-+]/.test(line))).toEqual([
      "         -LimitNOFILE=1024",
      "         +LimitNOFILE=65536",
    ]);
    expect(lines.at(-1)).toBe("1 step in 1 stage on 1 member.");
  });

  it("lists every path that is removed", async () => {
    await attempt(world);
    const { plan } = await surveyAndPlan({ goal: "absent" });
    await golden(planLines(plan, layout()), "destroy");
  });

  it("marks additions, changes and removals, and ends with a summary", async () => {
    await attempt(world);
    world.operator.authority.changeCa();
    const lines = planLines((await surveyAndPlan()).plan, layout());
    const signsOf = (title: string): string[] => [
      ...new Set(lines.filter((line) => line.slice(7).startsWith(title)).map((line) => line.charAt(5))),
    ];
    expect(signsOf("trust the CAs")).toEqual(["+"]);
    expect(signsOf("stop trusting the CA ")).toEqual(["-"]);
    expect(signsOf("renew certificates")).toEqual(["~"]);
    expect(lines.join("\n")).toMatch(/trust the CAs .*(\n {7}.*)? {2}changes who has access$/m);
    expect(lines.join(" ")).toMatch(/; 6 start or stop a process; 2 transfer leadership; 6 change who has access\.$/);
  });

  it("marks the removal of a member", async () => {
    await attempt(world);
    const less = sampleSpec({ members: 2 });
    const plan = planOf(await survey(less, world.session(world.operator, less)));
    const lines = planLines(plan, layout());
    expect(lines.find((line) => line.includes("remove it from the cluster"))).toMatch(/^ {5}- /);
    expect(lines.join(" ")).toMatch(/; 1 changes the membership; 1 moves or removes data\.$/);
  });

  it("prints only the problems when they prevent the plan", async () => {
    world.machine("a").unexpectedMembers = [{ port: 2379, pid: 812, command: "nginx" }];
    world.machine("c").systemd = undefined;
    const { plan } = await surveyAndPlan();
    await golden(planLines(plan, layout()), "refused");
  });

  it("warns about an unreachable host, and prints the plan for the others", async () => {
    world.machine("c").powerOff();
    const { plan } = await surveyAndPlan();
    const lines = planLines(plan, layout());
    expect(lines[0]).toMatch(/^! c /);
    expect(lines.at(-1)).toMatch(/on 2 members/);
  });

  it.each([
    ["running", "Nothing to do: tutorial is as the file says."],
    ["stopped", "Nothing to do: no member of tutorial runs."],
    ["absent", "Nothing to do: nothing of tutorial is left."],
  ] as const)("prints one sentence when there is nothing to do for the goal %s", async (goal, sentence) => {
    if (goal === "running") await attempt(world);
    const { plan } = await surveyAndPlan({ goal });
    expect(planLines(plan, layout())).toEqual([sentence]);
  });
});
