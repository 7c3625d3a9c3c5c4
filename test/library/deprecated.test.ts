/** The names of the first release, on a fake world. This file also shows that such a program compiles. */
import { describe, expect, it } from "vitest";
import { apply, mayPass, observe, parseSpec, plan, refused, survey } from "../../src/index.js";
import type { Plan, RunEvent, Step, Survey } from "../../src/index.js";
import { planJson } from "../../src/render/run-json.js";
import { FakeWorld } from "../fake/fake-world.js";
import { sampleSpec } from "../fake/sample-spec.js";

const spec = sampleSpec();
const stepsOf = ({ stages }: Plan): Step[] => stages.flatMap(({ steps }) => steps);

async function formed() {
  const fake = new FakeWorld(spec);
  const world = fake.session();
  const looked = await survey(spec, world);
  await apply({ spec, world, survey: looked, plan: plan(spec, looked), command: "a program" });
  return { fake, world };
}

describe("plan with the spec as its first argument", () => {
  it("takes the options as its third", async () => {
    const { world } = await formed();
    const looked = await survey(spec, world);
    expect(plan(spec, looked).stages).toEqual([]);
    expect(stepsOf(plan(spec, looked, { goal: "stopped" }))).toContainEqual(
      expect.objectContaining({ kind: "stop-member", member: "a" }),
    );
  });

  it("plans from an observation that the program puts into `seen`", async () => {
    const { fake, world } = await formed();
    const looked: Survey = await survey(spec, world);
    fake.machine("b").supervisor.stop();
    const later = plan(spec, { ...looked, seen: await observe(spec, world, looked.versions) });
    expect(looked.seen.hosts["b"]).toMatchObject({ service: { state: "running" } });
    expect(stepsOf(later)).toMatchObject([{ kind: "start-member", member: "b" }]);
  });
});

it("`stamp` names what is moved aside, in the plan and when it is applied", async () => {
  const fake = new FakeWorld(spec);
  const { files } = fake.machine("a");
  const { data } = spec.members[0]!.paths;
  files.makeParents(`${data}/foreign`);
  files.write(`${data}/foreign`, "text", { mode: "0600", owner: "root", group: "root" });
  const world = fake.session();
  const looked = await survey(spec, world);
  const options = { moveAside: ["a"], stamp: "monday" };
  await apply({ spec, world, survey: looked, plan: plan(spec, looked, options), command: "a program", ...options });
  expect(fake.machine("a").files.text(`${data}.aside-monday/foreign`)).toBe("text");
});

it("`boundary` is called twice for each step", async () => {
  const world = new FakeWorld(spec).session();
  const looked = await survey(spec, world);
  const planned = plan(spec, looked);
  let passed = 0;
  const types: RunEvent["type"][] = [];
  const watching = { boundary: () => void (passed += 1), listen: ({ type }: RunEvent) => void types.push(type) };
  await apply({ spec, world, survey: looked, plan: planned, command: "a program", ...watching });
  expect(passed).toBe(2 * stepsOf(planned).length);
  expect(types.at(-1)).toBe("run-finished");
});

it("`mayPass` is true only when every refusal may pass", async () => {
  const planned = plan(await survey(spec, new FakeWorld(spec).session()));
  const refusal = { code: "E_REFUSED", member: "a", message: "", severity: "refuse" } as const;
  expect(refused(planned)).toBe(false);
  expect(mayPass(planned)).toBe(false);
  expect(mayPass({ ...planned, problems: [{ ...refusal, passing: true }] })).toBe(true);
  expect(mayPass({ ...planned, problems: [{ ...refusal, passing: true }, refusal] })).toBe(false);
});

it("a spec has its unit and its supplied certificates under the earlier names, and stays frozen", () => {
  const text = "name: c\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\nservice: { unit: store }\n";
  const parsed = parseSpec(text, { file: "/srv/cluster.yaml" });
  const unit: string = parsed.service.unit;
  expect(unit).toBe("store");
  expect(parsed.tls).toHaveProperty("given", undefined);
  expect([parsed, parsed.service, parsed.tls].every((part) => Object.isFrozen(part))).toBe(true);
});

it("`--json` has the earlier fields of steps that hold less today", async () => {
  const looked = await survey(spec, new FakeWorld(spec).session());
  const steps = [
    { kind: "compact", member: "a", revision: "7", members: ["a", "c"] },
    { kind: "compare-members", member: "a", line: "3.6", members: ["b"] },
    { kind: "drop-user", member: "b", user: "app" },
    { kind: "adopt-ca", member: "a", cas: "c1" },
  ] as const;
  const stages = [{ title: "", quorum: "", steps }];
  expect(planJson({ ...plan(looked), stages }, looked)).toMatchObject({
    stages: [
      {
        steps: [
          { revision: "7", clientUrls: ["https://10.64.3.7:2379", "https://10.64.3.9:2379"] },
          { members: [{ name: "b", clientUrl: "https://10.64.3.8:2379" }] },
          { user: "app", clientUrl: "https://10.64.3.8:2379" },
          { roots: "c1" },
        ],
      },
    ],
  });
});
