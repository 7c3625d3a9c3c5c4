/** `npx vitest run --project unit test/cli/output.test.ts -u` updates schema/output.schema.json. */
import { expect, it } from "vitest";
import type { RunEvent } from "../../src/engine/apply/events.ts";
import { jsonText } from "../../src/render/printable.ts";
import { eventJson } from "../../src/render/run-json.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { changed } from "../scenarios/setting-changed.ts";
import { demandDescribed, outputSchema } from "./output.ts";

it("schema/output.schema.json is up to date with the shapes in output.ts", async () => {
  await expect(`${JSON.stringify(outputSchema(), undefined, 2)}\n`).toMatchFileSnapshot(
    "../../schema/output.schema.json",
  );
});

it("every event of a run matches the schema", async () => {
  const world = new FakeWorld(sampleSpec());
  const runs = [await attempt(world), await attempt(world, { spec: changed(), onEvent: loseQuorum })];
  const reported = runs.flatMap(({ events }) => events);
  const types = new Set(reported.map(({ type }) => type));
  expect([...types]).toEqual(expect.arrayContaining(["run-started", "quorum-lost", "step-failed", "run-finished"]));
  for (const event of reported) demandDescribed(["up"], jsonText({ format: 1, ...eventJson(event) }));
  function loseQuorum(event: RunEvent): void {
    if (event.type !== "step-started" || !event.title.startsWith("restart it")) return;
    for (const { name, supervisor } of world.machines) if (name !== event.member) supervisor.stop();
  }
});

it("a field that is not in the schema is an error", () => {
  expect(() => demandDescribed(["logs", "a"], '{"format":1,"member":"a","lines":[]}')).not.toThrow();
  expect(() => demandDescribed(["logs", "a"], '{"format":1,"member":"a","lines":[],"more":1}')).toThrow("quorate logs");
});

it("a step that only old journals have is printed with its title and risk", () => {
  const steps = [{ kind: "stage-data", member: "a", unpack: { data: "/staged" } }];
  const event = { type: "run-started", plan: { stages: [{ title: "stage", steps }] } } as unknown as RunEvent;
  expect(eventJson(event)).toMatchObject({
    plan: { stages: [{ steps: [{ kind: "stage-data", title: "create the new data in /staged", risk: "none" }] }] },
  });
});

it("an event from another version's journal, whose steps have other fields, can be printed", () => {
  const steps = [{ kind: "trust-cas", member: "a", roots: ["c1"] }];
  const event = { type: "run-started", plan: { stages: [{ title: "trust", steps }] } } as unknown as RunEvent;
  expect(eventJson(event)).toMatchObject({
    plan: { stages: [{ steps: [{ kind: "trust-cas", title: "trust-cas" }] }] },
  });
});
