/**
 * A sample of the proof with listed clients. The whole of it is `npm run proof -- --clients`.
 * @module-tag slow
 */
import { expect, it } from "vitest";
import { converge } from "../../src/engine/plan/converge.ts";
import { explores, seed } from "../support/matrix.ts";
import { changes } from "./changes.ts";
import { withEveryLayout } from "./client-worlds.ts";
import { newTally, prove, proveAgain, type Planner } from "./proof.ts";
import { all } from "./sample.ts";
import { formatTally } from "./say.ts";
import { oneWorld } from "./worlds.ts";

const timeout = 600_000;

/** Three sound members, with every change that needs no further state. */
const sound = changes
  .filter(({ unexpected }) => unexpected === undefined)
  .map((change) => {
    const added = change.added === "all" ? 3 : (change.added ?? 0);
    return oneWorld(
      change,
      ["level", "level", "level", ...Array.from({ length: added }, () => "prepared" as const)],
      3,
      0,
    );
  });

it("plans strand no listed client, in every layout and with every change", { timeout }, () => {
  const tally = newTally();
  for (const world of [...sound, ...all([2, 3], explores ? 101 : 1_999, seed)])
    for (const one of withEveryLayout(world)) prove(one, tally);
  for (const world of sound.filter(({ change }) => change.name === "replace 1"))
    for (const one of withEveryLayout(world)) proveAgain(one, tally);
  console.log(formatTally("with listed clients", tally));
  expect(tally.reasons["E_CLIENT_WAITS"]).toBeGreaterThan(10);
  expect(tally.violations).toEqual({});
});

const blind: Planner = (request, facts, problems) => {
  const plan = converge(
    { ...request, spec: { ...request.spec, clients: undefined }, clientScene: undefined },
    { ...facts, clients: undefined },
    problems,
  );
  return { ...plan, before: facts, after: { ...plan.after, clients: facts.clients } };
};

/** Restarts API servers as if each were the only one. */
const hasty: Planner = (request, facts, problems) => {
  const scene = request.clientScene!;
  return converge({ ...request, clientScene: { ...scene, choices: { downtime: true } } }, facts, problems);
};

it.each([
  ["ignores the clients", blind, ["loses its last member", "a unit is deleted", "systemd stops a client"]],
  ["accepts every pause", hasty, ["the last ready API server restarts"]],
])("the proof detects a planner that %s", { timeout }, (_what, planner, expected) => {
  const tally = newTally();
  for (const world of sound) for (const one of withEveryLayout(world)) prove(one, tally, planner);
  for (const text of expected) expect(Object.keys(tally.violations).join("; ")).toContain(text);
});
