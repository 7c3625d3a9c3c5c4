import { expect, test } from "vitest";
import { departureOf } from "../../src/serve/monitor/notify/endings.ts";
import type { Alert } from "../../src/serve/monitor/state.ts";
import type { StoredAction } from "../../src/jobs/heal/stored.ts";

const alert: Alert = { kind: "member-down", subject: "b", severity: "warning", message: "", next: "", since: 100 };
const replacing: StoredAction = { kind: "replace", member: "b", spare: "d", at: 110, attempts: 1 };
const stateWith = (...names: string[]) => ({
  members: names.map((name) => ({ name, url: name, role: "follower" as const, desired: true })),
});

test.each<[string, StoredAction[], string]>([
  ["a spare has joined", [{ ...replacing, endedAt: 120, ok: true }], "b was replaced by the spare d"],
  ["a spare joins", [replacing], "b is being replaced by the spare d"],
  [
    "a spare has failed",
    [{ ...replacing, endedAt: 120, ok: false }],
    "b was removed from the cluster, and the run that adds the spare d has failed",
  ],
  ["it was taken out of the file", [], "b is no longer a member of the cluster"],
  [
    "an earlier member of its name was replaced",
    [{ ...replacing, at: 10, endedAt: 20, ok: true }],
    "b is no longer a member of the cluster",
  ],
])("the alert of a member that has left says so when %s", (_, actions, expected) => {
  expect(departureOf(alert, stateWith("a", "c"), actions)).toBe(expected);
});

test("nothing is added for a member that is back, or a subject that is no member", () => {
  expect(departureOf(alert, stateWith("a", "b", "c"), [])).toBeUndefined();
  expect(departureOf({ ...alert, kind: "alarm", subject: "NOSPACE" }, stateWith("a"), [])).toBeUndefined();
});
