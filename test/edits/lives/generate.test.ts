import { describe, expect, test } from "vitest";
import { editNames, memberAt, toggled, withPath, dataOf, type LifeFile } from "./cluster-file.ts";
import { drawnLife, faultKinds, lifeNamed, operationKinds } from "./generate.ts";
import { describeLife } from "./life.ts";

const twelveFrom = (from: number) => Array.from({ length: 12 }, (_, at) => drawnLife(from + at, 12));

describe("the draws of lives", () => {
  test("give the same life for the same seed, and another for another seed", () => {
    expect(drawnLife(7, 12)).toEqual(drawnLife(7, 12));
    expect(new Set(twelveFrom(1).map(describeLife)).size).toBe(12);
  });

  test("give the beginning of the same life for fewer operations", () => {
    expect(drawnLife(7, 5).turns).toEqual(drawnLife(7, 12).turns.slice(0, 5));
  });

  test("give only the named operations of a seed", () => {
    const { turns } = drawnLife(7, 12);
    expect(lifeNamed("7@2+11", 12).turns).toEqual([turns[1], turns[10]]);
  });

  test.each([1, 13, 500])("have every operation, and every fault at every time, in twelve seeds from %i", (from) => {
    const turns = twelveFrom(from).flatMap((life) => life.turns);
    const faults = turns.flatMap(({ fault }) => fault ?? []);
    const kindsOf = (some: readonly { kind: string }[]) => new Set(some.map(({ kind }) => kind));
    expect(kindsOf(turns.map(({ operation }) => operation))).toEqual(new Set(operationKinds));
    expect(kindsOf(faults.filter(({ when }) => when !== "before"))).toEqual(new Set(faultKinds));
    expect(kindsOf(faults.filter(({ when }) => when === "before")).size).toBe(faultKinds.length - 1);
    expect(faults.some((fault) => "stays" in fault && fault.stays === "for-good")).toBe(true);
  });

  test("never make the only survivor's host sick for good", () => {
    const turns = Array.from({ length: 200 }, (_, seed) => drawnLife(seed, 12).turns).flat();
    const ofRecoveries = turns.filter(({ operation }) => operation.kind === "recover").map(({ fault }) => fault);
    const stays = ofRecoveries.flatMap((fault) => (fault !== undefined && "stays" in fault ? [fault.stays] : []));
    expect(new Set(stays)).toEqual(new Set(["until-named"]));
  });

  test("list the fixed lives for a name that is none", () => {
    expect(() => lifeNamed("C99", 12)).toThrow(/C1, C2, C3/);
  });
});

describe("the cluster file of a life", () => {
  const members = [0, 1, 2].map((seat) => memberAt(`etcd-${seat}`, `10.64.3.10${seat}`));
  const file: LifeFile = { name: "life", etcd: { version: "3.5.30" }, members };

  test.each(editNames)("takes the edit %s, and takes it back at the second time", (name) => {
    expect(toggled(file, name)).not.toEqual(file);
    expect(toggled(toggled(file, name), name)).toEqual(file);
  });

  test("gives a path of all members also to one that has had its own", () => {
    const moved = withPath(withPath(file, "data", 1, "/mnt/one"), "data", "all", "/mnt/all");
    expect(moved.members.map((member) => dataOf(moved, member))).toEqual(["/mnt/all", "/mnt/all", "/mnt/all"]);
  });
});
