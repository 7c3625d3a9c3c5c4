/**
 * The moves of a migration, on a model of a StatefulSet's controller and its members.
 * @module-tag slow
 */
import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import type { Definition, Template } from "../../src/platforms/bitnami/migration/manifests.ts";
import { nextMove, type Move, type SeenMember, type SeenSet } from "../../src/jobs/migrate/next-move.ts";
import { recordIn, textOf, type MigrationRecord } from "../../src/jobs/migrate/record.ts";
import { bitnamiSet } from "./chart.ts";

const templateOf = (image: string): Template => ({ spec: { containers: [{ name: "etcd", image }] } });
const before: Definition = { template: templateOf("old"), updateStrategy: { type: "RollingUpdate" } };
const after = templateOf("new");
const forward: MigrationRecord = {
  direction: "forward",
  isFinished: false,
  uid: "uid-of-etcd",
  before,
  after,
  version: "3.5.21",
};
const back: MigrationRecord = { ...forward, direction: "back" };

/** A deleted pod is absent for one tick, and then starts for two. */
const ticksToServe = 3;

class Model {
  record: MigrationRecord | undefined;
  definition = before;
  /** The template that the controller has seen. */
  settled = before.template;
  readonly pods: { name: string; template: Template; age: number }[];
  readonly moves: Move[] = [];
  brokenImage: string | undefined;
  leader: string;

  constructor(count: number, leader: string) {
    this.leader = leader;
    this.pods = Array.from({ length: count }, (_, at) => ({ name: `etcd-${at}`, template: this.settled, age: 9 }));
  }

  get images() {
    return this.pods.map(({ template }) => template.spec.containers[0]?.image);
  }

  see(): SeenSet {
    const isBroken = (at: number) => this.images[at] === this.brokenImage;
    const up = this.pods.filter(({ age }, at) => age >= ticksToServe && !isBroken(at)).map(({ name }) => name);
    const members = this.pods.map(({ name, template, age }, at) => ({
      name,
      uid: age === 0 ? undefined : name,
      isCurrent: age > 0 && isDeepStrictEqual(template, this.settled),
      isRunning: age > 0 && !isBroken(at),
      isReady: up.includes(name),
      failure: age >= ticksToServe && isBroken(at) ? "it crash-loops" : undefined,
      serves: up.includes(name) && up.length > this.pods.length / 2,
      isLeader: name === this.leader,
      peers: up,
    }));
    const isSettled = isDeepStrictEqual(this.settled, this.definition.template);
    return { record: this.record, definition: this.definition, isSettled, members };
  }

  /** @param killedAfter so many moves @returns how the run has ended */
  run(goal: MigrationRecord, killedAfter = 100) {
    let isCompared = false;
    for (let count = 0; count < killedAfter; count++) {
      const move = nextMove(goal, this.see(), isCompared);
      if (move.kind === "done" || move.kind === "stop") return move.kind;
      this.#make(move, goal, isCompared);
      if (move.kind === "compare" || move.kind === "replace") isCompared = move.kind === "compare";
    }
    return "killed";
  }

  #make(move: Move, goal: MigrationRecord, isCompared: boolean) {
    this.moves.push(move);
    if (move.kind === "save") this.record = goal;
    if (move.kind === "close") this.record = goal === back ? undefined : { ...goal, isFinished: true };
    if (move.kind === "define") this.definition = move.definition;
    if (move.kind === "transfer") this.leader = move.to;
    if (move.kind === "replace") this.#replace(move.pod, isCompared);
    if (move.kind === "wait") this.#tick();
    const wouldRoll = this.pods.some(({ template }) => !isDeepStrictEqual(template, this.definition.template));
    if (wouldRoll) expect([this.definition.updateStrategy.type, this.record?.before]).toEqual(["OnDelete", before]);
  }

  #replace(name: string, isCompared: boolean) {
    const { members } = this.see();
    if (members.some((one) => one.name === name && one.serves)) {
      expect([isCompared, members.every(({ serves }) => serves)]).toEqual([true, true]);
      if (members.length > 1) expect(name).not.toBe(this.leader);
    }
    for (const pod of this.pods) if (pod.name === name) pod.age = 0;
  }

  #tick() {
    this.settled = this.definition.template;
    for (const pod of this.pods) {
      if (pod.age === 0) pod.template = this.settled;
      pod.age += 1;
    }
  }
}

const replaced = ({ moves }: Model) => moves.flatMap((move) => (move.kind === "replace" ? move.pod : []));
const endOf = ({ record, definition, images }: Model) => ({ record, definition, images: [...new Set(images)] });
const migrated = {
  record: { ...forward, isFinished: true },
  definition: { ...before, template: after },
  images: ["new"],
};
const undone = { record: undefined, definition: before, images: ["old"] };

test("the leader is replaced last, after a transfer, and hashes are compared after each pod", () => {
  const model = new Model(3, "etcd-1");
  model.run(forward);
  expect(replaced(model)).toEqual(["etcd-2", "etcd-0", "etcd-1"]);
  expect(model.moves.flatMap(({ kind }) => (kind === "wait" ? [] : kind)).join(" ")).toBe(
    "save define compare replace compare replace compare transfer replace compare define close",
  );
});

describe.each([1, 2, 3, 5])("with %i members", (count) => {
  const whole = new Model(count, "etcd-0");
  whole.run(forward);
  const points = Array.from({ length: whole.moves.length + 1 }, (_, point) => point);

  test("a run that is killed at any point, and another, end alike, and replace each pod once", () => {
    for (const point of points) {
      const model = new Model(count, "etcd-0");
      model.run(forward, point);
      expect([model.run(forward), endOf(model), replaced(model).length]).toEqual(["done", migrated, count]);
    }
  });

  test("an undo from any point, itself killed at any point, ends with the old definition", () => {
    for (const point of points)
      for (const later of points) {
        const model = new Model(count, "etcd-0");
        model.run(forward, point);
        model.run(back, later);
        expect([model.run(back), endOf(model)]).toEqual(["done", undone]);
      }
  });

  test("a pod that does not start stops the run, and the undo replaces only that pod", () => {
    const model = new Model(count, "etcd-0");
    model.brokenImage = "new";
    expect([model.run(forward), model.run(forward), model.run(back)]).toEqual(["stop", "stop", "done"]);
    expect([endOf(model), replaced(model)]).toEqual([undone, [`etcd-${count - 1}`, `etcd-${count - 1}`]]);
  });
});

test.each<[string, Partial<SeenMember>]>([
  ["does not answer, though kubelet calls it ready", { serves: false }],
  ["is not ready", { isReady: false }],
])("no pod is replaced while a member %s", (_title, fault) => {
  const model = new Model(3, "etcd-0");
  model.run(forward, 3);
  const seen = model.see();
  const members = seen.members.map((one) => (one.name === "etcd-0" ? { ...one, ...fault } : one));
  expect(nextMove(forward, seen, true).kind).toBe("replace");
  expect(nextMove(forward, { ...seen, members }, true).kind).toBe("wait");
});

test.each<[string, (string[] | undefined)[], string]>([
  ["neither of two members reports the other", [["etcd-1"], ["etcd-0", "etcd-2"], ["etcd-1"]], "wait"],
  ["two members do not tell their peers", [undefined, ["etcd-0", "etcd-2"], undefined], "wait"],
  ["only one of two members reports the other", [["etcd-1"], ["etcd-0", "etcd-2"], ["etcd-0", "etcd-1"]], "replace"],
])("when %s (%j), the move is %s", (_title, peers, kind) => {
  const model = new Model(3, "etcd-0");
  model.run(forward, 3);
  const seen = model.see();
  const members = seen.members.map((one, at) => ({ ...one, peers: peers[at] }));
  expect(nextMove(forward, { ...seen, members }, true).kind).toBe(kind);
});

describe("the record", () => {
  const set = bitnamiSet({ namespace: "shop", image: "old", members: 1, tls: false, password: false });

  test("is read as it was written", () => {
    expect(recordIn(textOf(forward), set, "saved")).toEqual(forward);
  });

  test.each([
    ["of a newer quorate", '{"format":2}', "E_RECORD_FORMAT"],
    ["that is damaged", "{", "E_MIGRATE"],
    ["of an earlier StatefulSet", textOf({ ...forward, uid: "other" }), "E_MIGRATE"],
  ])("%s is not taken for absent", (_title, text, code) => {
    expect(() => recordIn(text, set, "saved")).toThrow(expect.objectContaining({ code }));
  });
});
