/** Which steps of a member are still performed after a failure, and what is observed around them. */
import { afterEach, expect, it, vi } from "vitest";
import type { Journal } from "../../src/engine/apply/journal.ts";
import { confirm, performStage } from "../../src/engine/apply/perform-stage.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { Step } from "../../src/engine/steps/kinds.ts";
import { otherwise } from "../plan/world-of.ts";
import { changing, madeUp, refusing, removeMadeUp, type MadeUpKind } from "./made-up-step.ts";
import { stubs } from "./stub-watcher.ts";

afterEach(removeMadeUp);

const { facts } = otherwise({});
const reachable = { reach: "reachable", service: { restarts: 0, logTail: [] } };
const fail = (): Promise<never> => Promise.reject(new QuorateError("E_REFUSED", "no"));

function context() {
  const all = stubs({ facts: () => facts, hosts: { b: reachable, c: { reach: "unreachable" }, x: reachable } });
  const journal = { outstanding: () => [{ do: "append" }] } as unknown as Journal;
  return { ...all, spec: all.watcher.spec, journal, keepsQuorum: false, replaced: new Map() };
}

async function perform(...steps: Step[]): Promise<string[]> {
  const all = context();
  await performStage(0, { title: "", steps, quorum: "" }, all, []);
  return all.notes;
}

it.each<[string, MadeUpKind, MadeUpKind]>([
  ["a failed prefetch", { prefetch: fail }, {}],
  ["a refused guard", refusing, {}],
  ["a failed request to the cluster", { actsOn: "cluster", run: fail }, {}],
  ["a failed command, if it asks the cluster", { run: fail }, { actsOn: "cluster" }],
])("the next step is not performed after %s", async (_, first, second) => {
  const run = vi.fn<() => Promise<void>>(async () => undefined);
  await expect(perform(madeUp(first), madeUp({ ...second, run }))).rejects.toMatchObject({ code: "E_REFUSED" });
  expect(run).not.toHaveBeenCalled();
});

it("the cluster is observed first when any step's guard depends on it", async () => {
  expect((await perform(madeUp(), madeUp({ guardedBy: ["cluster"] })))[0]).toBe("b cluster");
});

it("the host is observed with the commands when one step changes it, and none affects the member", async () => {
  const change = madeUp({ ...changing({ enabled: "no" }), confirmLater: true });
  expect(await perform(change, madeUp())).toContain("b host");
  expect(await perform(change, madeUp({ risk: "restart" }))).not.toContain("b host");
});

it("the journal is sent only to reachable hosts of known members", async () => {
  expect(await perform(...["b", "c", "x"].map((member) => madeUp({}, member)))).toEqual(["b: append"]);
});

it("only a start makes the supervisor's earlier reports outdated", async () => {
  expect(await perform(madeUp({ process: "starts" }))).toContain("b starts");
  expect(await perform(madeUp({ process: "stops" }))).not.toContain("b starts");
});

it("one step that is not confirmed fails the confirmation", async () => {
  const begun = [madeUp(), madeUp(changing({ enabled: "no" }))].map((step) => ({ id: "1.1", step, since: 0 }));
  const all = context();
  // Without a cause, the failure stays as it is.
  const world = { ...all.world, authority: { ...all.world.authority, storedClient: fail } };
  await expect(confirm(begun, { ...all, world })).rejects.toMatchObject({ code: "E_NO_EFFECT" });
});
