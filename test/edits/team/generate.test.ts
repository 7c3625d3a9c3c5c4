import { describe, expect, test } from "vitest";
import { drawnLife, lifeNamed } from "./generate.ts";
import { actors, actsOf, describeLife } from "./life.ts";

const livesFrom = (from: number, length: number) => Array.from({ length }, (_, at) => drawnLife(from + at, 6));

describe("the draws of a team's lives", () => {
  test("give the same life for the same seed, and another for another seed", () => {
    expect(drawnLife(7, 6)).toEqual(drawnLife(7, 6));
    expect(new Set(livesFrom(1, 12).map(describeLife)).size).toBe(12);
  });

  test("give the beginning of the same life for fewer operations, and only the named ones on request", () => {
    const { turns } = drawnLife(7, 6);
    expect(drawnLife(7, 4).turns).toEqual(turns.slice(0, 4));
    expect(lifeNamed("7@2+5", 6).turns).toEqual([turns[1], turns[4]]);
  });

  test.each([1, 13, 500])("have every actor, operation, fault and meeting in twelve seeds from %i", (from) => {
    const turns = livesFrom(from, 12).flatMap((life) => life.turns);
    const acts = turns.flatMap(actsOf);
    expect(new Set(acts.map(({ actor }) => actor))).toEqual(new Set(actors));
    expect(new Set(acts.map(({ operation }) => operation.kind))).toEqual(
      new Set([
        "edit",
        "renew",
        "issue",
        "revoke",
        "replace",
        "remove-user",
        "outdated",
        "restore",
        "backup",
        "rotate-ca",
      ]),
    );
    expect(new Set(turns.map(({ fault }) => fault?.kind))).toEqual(new Set([undefined, "off", "older-disk"]));
    expect(new Set(turns.map(({ beside }) => beside?.begins))).toEqual(new Set([undefined, "together", "during"]));
  });

  test("never let a machine meet itself, or revoke its own person", () => {
    const turns = livesFrom(1, 200).flatMap((life) => life.turns);
    expect(turns.filter(({ actor, beside }) => actor === beside?.actor)).toEqual([]);
    const acts = turns.flatMap(actsOf);
    expect(acts.filter(({ actor, operation }) => operation.kind === "revoke" && operation.whom === actor)).toEqual([]);
  });

  test("leave the change of the CA to the laptops, which keep the new key", () => {
    const acts = livesFrom(1, 200).flatMap((life) => life.turns.flatMap(actsOf));
    const changers = acts.filter(({ operation }) => operation.kind === "rotate-ca").map(({ actor }) => actor);
    expect(new Set(changers)).toEqual(new Set(["laptop", "laptop-2"]));
  });
});
