/**
 * Years of a job that remembers nothing. The location and the key must be all that a restore needs.
 * @module-tag slow
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { JobModel } from "./years/job-model.ts";

const numRuns = Number(process.env["QUORATE_YEARS_RUNS"] ?? 25);

const actions = {
  job: (model: JobModel) => model.backUp(),
  byHand: (model: JobModel) => model.backUp({ isByHand: true }),
  accept: (model: JobModel) => model.backUp({ accept: true }),
  restore: (model: JobModel) => model.restore(),
  restoreOlder: (model: JobModel) => model.restore({ back: 2 }),
  newHost: (model: JobModel) => model.restore({ onNewHost: true }),
  empty: (model: JobModel) => model.empty(),
  firstToken: (model: JobModel) => model.empty({ withFirstToken: true }),
  clone: (model: JobModel) => model.makeClone(),
  jobOfClone: (model: JobModel) => model.backUp({ isOfClone: true }),
  copy: (model: JobModel) => Promise.all([model.copy("first"), model.copy("unknown")]),
};

type Kind = keyof typeof actions;

/** @param mayAsk whether a restore may ask for a name, in place of choosing rightly */
async function expectYears(kinds: readonly Kind[], { mayAsk = false } = {}): Promise<void> {
  const event = fc.record({
    kind: fc.oneof(fc.constant<Kind>("job"), fc.constantFrom(...kinds), fc.constantFrom(...kinds)),
    hours: fc.constantFrom(1, 24, 24 * 90),
    writes: fc.constantFrom(1, 20, 3_000),
  });
  const property = fc.property(fc.array(event, { maxLength: 24, size: "max" }), async (events) => {
    const model = new JobModel();
    await model.backUp();
    for (const { kind, hours, writes } of events) {
      model.pass(hours, writes);
      await actions[kind](model);
      const chosen = [await model.latest("first"), await model.latest("serving"), await model.latest("unknown")];
      if (!mayAsk) expect(chosen).not.toContain(undefined);
    }
    model.pass(1, 1);
    await model.backUp({ accept: true });
    expect(await model.latest("serving")).toBe(model.stored.at(-1)?.name);
    expect(await model.latest("unknown")).toBe(model.stored.at(-1)?.name);
  });
  await fc.assert(property, { numRuns });
}

test("a backup by hand after a mistake leaves the job's last one", () => expectYears(["byHand"]));

test("repeated restores never lead back to before a disaster", () =>
  expectYears(["restore", "newHost", "copy"], { mayAsk: true }));

test("a cluster that is rebuilt empty is a break, whatever its token", () =>
  expectYears(["empty", "firstToken", "accept"], { mayAsk: true }));

test("at the same endpoints, a restore finds the newest data without a question", () =>
  expectYears(["byHand", "restore", "restoreOlder", "empty", "firstToken", "accept"]));

test("beside a clone and on new hosts, a restore finds the newest data or asks", () =>
  expectYears(Object.keys(actions) as Kind[], { mayAsk: true }));

test("a laptop that remembers the first ID gets the data from before the second disaster", async () => {
  const model = new JobModel();
  await model.backUp();
  model.restore();
  model.pass(24, 1);
  await model.backUp();
  expect(await model.latest("first")).toBe(model.stored[1]?.name);
});

test("an empty cluster with another token gets the data from before it", async () => {
  const model = new JobModel();
  await model.backUp();
  model.empty();
  await model.backUp();
  expect(await model.latest("serving")).toBe(model.stored[0]?.name);
});
