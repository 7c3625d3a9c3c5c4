/**
 * Years of backups on one location. The model judges each removal and each choice by the truth that it has made.
 * @module-tag slow
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { Model, type Setting, type Stored } from "./years/model.ts";

const numRuns = Number(process.env["QUORATE_YEARS_RUNS"] ?? 25);
const dayMs = 86_400_000;

const settings = fc.record({
  hasFile: fc.boolean(),
  beginsReleased: fc.boolean(),
  keep: fc.record({ last: fc.integer({ min: 1, max: 3 }), daily: fc.nat(2), monthly: fc.nat(4) }),
});

/** How often each event happens. None of these loses data or sets a clock. */
const ordinary = { backup: 12, together: 2, killed: 2, staging: 2, replace: 2, trust: 3, prune: 2, update: 1 };
const troubled = { ...ordinary, pin: 3, copy: 2, jump: 2, empty: 2, restore: 1, recover: 1, accept: 1, release: 1 };

function eventsOf(weights: Readonly<Record<string, number>>) {
  const kinds = Object.entries(weights).map(([kind, weight]) => ({ weight, arbitrary: fc.constant(kind) }));
  const event = fc.record({
    kind: fc.oneof(...kinds),
    place: fc.nat(2),
    choice: fc.nat(5),
    hours: fc.constantFrom(1, 24, 24 * 20, 24 * 90),
    writes: fc.constantFrom(1, 0, 20, 3_000),
  });
  return fc.array(event, { maxLength: 90, size: "max" });
}

type Events = ReturnType<typeof eventsOf> extends fc.Arbitrary<infer Drawn> ? Drawn : never;

async function play(setting: Setting, events: Events): Promise<Model> {
  const model = new Model(setting);
  for (const { kind, place, choice, hours, writes } of events) {
    model.pass(hours, writes);
    const machine = model.machines[place]!;
    const actions: Record<string, () => unknown> = {
      backup: () => model.backUp([machine]),
      together: () => model.backUp(model.machines),
      killed: () => model.backUp([machine], { changes: choice }),
      staging: () => model.backUp([machine], { isStaging: true }),
      accept: () => model.backUp([machine], { accept: true }),
      replace: () => model.replaceMachine(place),
      trust: () => model.trustAll(machine),
      prune: () => model.prune(model.storeOf(machine)),
      release: () => model.prune(model.storeOf(machine), true),
      pin: () => model.togglePin(machine, choice),
      copy: () => model.copy(machine, choice),
      update: () => model.update(),
      jump: () => (machine.skewMs = [0, 0, -400, -1, 1, 400][choice]! * dayMs),
      empty: () => model.empty(),
      restore: () => model.restore(choice),
      recover: () => model.recover(),
    };
    await actions[kind]!();
    await model.latest(machine);
  }
  return model;
}

/** The operator updates quorate, trusts every key, and takes a backup. */
async function tidyUp(model: Model, accept: boolean) {
  const machine = model.machines[0]!;
  model.update();
  model.trustAll(machine);
  model.pass(1, 1);
  await model.backUp([machine], { accept });
  return machine;
}

/** `keep` as the manual has it. @param backups the oldest first */
function keptOf(backups: readonly Stored[], { last = 0, daily = 0, monthly = 0 }: Setting["keep"]): Stored[] {
  function lastOfPeriods(length: number, count: number) {
    const byPeriod = new Map(backups.map((one) => [new Date(one.at).toISOString().slice(0, length), one]));
    return [...byPeriod.values()].reverse().slice(0, count);
  }
  const kept = [...backups.slice(-last), ...lastOfPeriods(10, daily), ...lastOfPeriods(7, monthly)];
  return backups.filter((one) => kept.includes(one));
}

test("whatever happens, no needed backup is removed or passed over, and one accepted backup ends every doubt", async () => {
  const property = fc.property(settings, eventsOf(troubled), async (setting, events) => {
    const model = await play(setting, events);
    const machine = await tidyUp(model, true);
    expect((await model.latest(machine))?.name).toBe(model.stored.at(-1)?.name);
  });
  await fc.assert(property, { numRuns });
});

test("an ordinary history is pruned exactly to `keep`", async () => {
  const property = fc.property(settings, eventsOf(ordinary), async (setting, events) => {
    const model = await play(setting, events);
    const machine = await tidyUp(model, false);
    expect((await model.latest(machine))?.name).toBe(model.stored.at(-1)?.name);
    const namesOf = (backups: readonly Stored[]) => backups.map(({ name }) => name);
    const isOwn = ({ isStaging }: Stored) => !isStaging;
    expect(namesOf(model.present().filter(isOwn))).toEqual(namesOf(keptOf(model.stored.filter(isOwn), setting.keep)));
  });
  await fc.assert(property, { numRuns });
});

const released: Setting = { hasFile: true, beginsReleased: true, keep: { last: 2 } };

async function backUpDaily(model: Model, days: number, writes = 10): Promise<void> {
  for (let day = 0; day < days; day += 1) {
    model.pass(24, writes);
    await model.backUp([model.machines[0]!]);
  }
}

test("a second series with lower numbers has the latest backup, and takes the places of the first", async () => {
  const model = new Model(released);
  await backUpDaily(model, 5);
  model.replaceMachine(0);
  await backUpDaily(model, 1);
  const machine = model.machines[0]!;
  model.trustAll(machine);
  await model.prune(model.storeOf(machine));
  expect(model.present().map(({ name }) => name.slice(0, 4))).toEqual(["0005", "0001"]);
  expect(await model.latest(machine)).toBe(model.stored.at(-1));
});

test("a second series of an emptied cluster removes no backup with data, and is not taken unasked", async () => {
  const model = new Model(released);
  await backUpDaily(model, 2);
  model.replaceMachine(0);
  model.empty();
  await backUpDaily(model, 6, 100);
  const machine = await tidyUp(model, false);
  await backUpDaily(model, 5);
  expect(model.present().slice(0, 2)).toEqual(model.stored.slice(0, 2));
  expect(await model.latest(machine)).toBeUndefined();
});

test("a loss before a second series is noticed without the old key, until it is accepted", async () => {
  const model = new Model(released);
  await backUpDaily(model, 2);
  model.replaceMachine(0);
  model.empty();
  await backUpDaily(model, 1);
  model.update();
  await backUpDaily(model, 5, 3_000);
  expect(model.present()).toContain(model.stored[2]);
  expect(await model.latest(model.machines[0]!)).toBeUndefined();
  await model.backUp([model.machines[0]!], { accept: true });
  expect(await model.latest(model.machines[0]!)).toBe(model.stored.at(-1));
});

test("an old break can be accepted among the many series of a pod that loses its key", async () => {
  const model = new Model(released);
  for (let day = 0; day < 40; day += 1) {
    if (day === 3) model.empty();
    model.replaceMachine(0);
    await backUpDaily(model, 1);
  }
  model.update();
  const machine = model.machines[0]!;
  await model.backUp([machine], { accept: true });
  expect(await model.latest(machine)).toBe(model.stored.at(-1));
  model.trustAll(machine);
  const { backups } = await readCatalogue(model.storeOf(machine));
  expect(backups.map(({ name }) => name).reverse()).toEqual(model.present().map(({ name }) => name));
});

test("a cluster without a backup does not get that of another one", async () => {
  const model = new Model({ ...released, hasFile: false });
  await model.backUp([model.machines[0]!], { isStaging: true });
  expect(await model.latest(model.machines[0]!)).toBeUndefined();
});

test("an idle tick reads few manifests, and finds the newest backup, also among two series", async () => {
  const model = new Model({ ...released, keep: { last: 100 } });
  async function readByTick(): Promise<number> {
    model.trustAll(model.machines[0]!);
    model.location.manifestsRead = 0;
    const { backups } = await readCatalogue(model.storeOf(model.machines[0]!), { recent: true });
    expect(backups[0]?.name).toBe(model.stored.at(-1)?.name);
    return model.location.manifestsRead;
  }
  await backUpDaily(model, 30);
  expect(await readByTick()).toBe(1);
  model.replaceMachine(0);
  await backUpDaily(model, 20);
  expect(await readByTick()).toBeLessThanOrEqual(7);
  await tidyUp(model, false);
  expect(await readByTick()).toBe(2);
});
