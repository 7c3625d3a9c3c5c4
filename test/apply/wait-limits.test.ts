/** What ends a wait, and what it observes, by the fields of a step's kind. */
import { afterEach, expect, it, vi } from "vitest";
import { keepsQuorum } from "../../src/engine/apply/quorum-watch.ts";
import { waitForEffect, waitForGuard } from "../../src/engine/apply/wait.ts";
import type { QuorateError } from "../../src/base/errors/errors.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { otherwise } from "../plan/world-of.ts";
import { changing, madeUp, refusing, removeMadeUp, type MadeUpKind } from "./made-up-step.ts";
import { stubs } from "./stub-watcher.ts";

afterEach(removeMadeUp);

const { facts } = otherwise({});
const begunAt = 100_000;

async function wait(kind: MadeUpKind, state = "running") {
  const service = { state, restarts: 0, logTail: [] };
  const all = { ...stubs({ facts: () => facts, hosts: { b: { reach: "reachable", service } } }), keepsQuorum: false };
  const [step, sleep] = [madeUp(kind), vi.spyOn(all.world.clock, "sleep")];
  all.clock.now = begunAt;
  const code = await waitForGuard(step, facts, all)
    .then(() => waitForEffect(step, ["peer", "cluster"], all))
    .catch((error: QuorateError) => error.code);
  return { code, seconds: Math.floor((all.clock.now - begunAt) / 1_000), notes: all.notes, sleep };
}

it("a guard waits for its kind's timeout, and that of a restart for as long as connections may take", async () => {
  expect(await wait(refusing)).toMatchObject({ code: "E_REFUSED", seconds: 5 });
  expect(await wait({ ...refusing, process: "restarts" })).toMatchObject({ code: "E_REFUSED", seconds: 30 });
});

it("a failed process ends the wait for a guard, unless the step may repair it", async () => {
  expect(await wait(refusing, "failed")).toMatchObject({ code: "E_MEMBER_FAILED", seconds: 1 });
  expect(await wait({ ...refusing, risk: "restart" }, "failed")).toMatchObject({ code: "E_REFUSED" });
});

it("a failed process ends the wait for a restart", async () => {
  const restart = { ...changing({ peer: "no" }), risk: "restart", process: "restarts" } as const;
  expect(await wait(restart, "failed")).toMatchObject({ code: "E_MEMBER_FAILED", seconds: 1 });
});

it("the peer port is observed beside the cluster, which does not show it", async () => {
  expect((await wait(changing({ peer: "no", learner: true }))).notes.slice(0, 2)).toEqual(["b peer", "around"]);
});

it("an effect that is there needs no wait", async () => {
  expect((await wait({})).sleep).not.toHaveBeenCalled();
});

it("a plan keeps the quorum when there is one before and after it, even without a voter to spare", () => {
  const [just, none] = ["level (leads); level; stopped", "stopped; stopped; stopped"].map(
    (members) => otherwise({ members }).facts,
  );
  expect(keepsQuorum({ before: just, after: just } as Plan)).toBe(true);
  expect(keepsQuorum({ before: just, after: none } as Plan)).toBe(false);
  expect(keepsQuorum({ before: none, after: just } as Plan)).toBe(false);
});
