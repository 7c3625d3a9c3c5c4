/** A restart with the current settings, which writes no unit. */
import { expect, it } from "vitest";
import { kinds, type Step } from "../../src/engine/steps/kinds.ts";
import { otherwise } from "../plan/world-of.ts";

const { facts } = otherwise({ of: { a: { version: "3.5.16" } } });
const unchanged = {
  ...{ kind: "restart-member", member: "a", unit: "etcd", file: undefined, config: "c", version: "" },
  ...{ why: "with its present settings", downtime: false },
} as const satisfies Step;
const file = { path: "/etc/systemd/system/etcd.service", mode: "0644", text: "x", owner: "root", group: "root" };
const kind = kinds["restart-member"];

it("writes no unit, and has none to restore", () => {
  expect([kind.writes?.(unchanged), kind.restart?.(unchanged)]).toEqual([[], undefined]);
  const changed = { ...unchanged, file };
  expect([kind.writes?.(changed), kind.restart?.(changed)]).toEqual([[file], changed]);
});

it("keeps the version, and records each restarted member once", () => {
  const after = kind.effect(unchanged, facts);
  expect([after.members["a"]?.version, after.found?.restarted]).toEqual(["3.5.16", ["a"]]);
  const again = kind.effect({ ...unchanged, member: "b", version: "3.5.30" }, after);
  expect([again.members["b"]?.version, kind.effect(unchanged, again).found?.restarted]).toEqual(["3.5.30", ["a", "b"]]);
  const first = kind.effect({ ...unchanged, member: "b" }, facts);
  expect(kind.effect(unchanged, first).found?.restarted).toEqual(["a", "b"]);
});

it("the title of remove-files names what is removed", () => {
  const remove = { kind: "remove-files", member: "a", data: [], releases: [] } as const;
  const title = (step: Pick<Extract<Step, { kind: "remove-files" }>, "unit" | "paths">): string =>
    kinds["remove-files"].title({ ...remove, ...step });
  expect(title({ unit: "etcd", paths: ["/a", "/b"] })).toBe(
    "delete the member's files, including its unit and data (2 paths)",
  );
  expect(title({ unit: undefined, paths: ["/a"] })).toBe("delete the member's files, including its data (1 path)");
});
