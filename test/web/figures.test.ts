import { expect, it } from "vitest";
import { figuresOf } from "../../src/serve/monitor/figures.ts";
import { mebibyte, memberOf, roomy, silentMember } from "./three-members.ts";

it("has no figure that no member reports", () => expect(figuresOf([silentMember("a")])).toEqual({}));

it("takes the database that is nearest to its own quota, and counts the members that are known", () => {
  const members = [memberOf("a"), memberOf("b", { dbBytes: 50, quotaBytes: 100 }), silentMember("c")];
  expect(figuresOf(members).database).toEqual({ member: "b", level: "ok", bytes: 50, quotaBytes: 100, known: 2 });
});

it.each([
  [800, "ok"],
  [801, "warning"],
])("warns of a database where its alert does: %i of 1000 MiB", (size, level) =>
  expect(figuresOf([memberOf("a", { dbBytes: size * mebibyte })]).database?.level).toBe(level),
);

it("takes the lowest free space, also that of a WAL's disk", () => {
  const disks = [roomy, { ...roomy, holds: "wal", freeBytes: 900 * mebibyte }] as const;
  const { disk } = figuresOf([memberOf("a"), memberOf("b", { host: { reachable: true, disks } })]);
  expect(disk).toMatchObject({ member: "b", freeBytes: 900 * mebibyte, level: "ok", known: 2 });
});

it("does not hide a read-only disk behind one with less room", () => {
  const disks = [{ ...roomy, freeBytes: 2 * roomy.freeBytes, state: "read-only" }] as const;
  const { disk } = figuresOf([memberOf("a"), memberOf("b", { host: { reachable: true, disks } })]);
  expect(disk).toMatchObject({ member: "b", level: "critical" });
});

it.each([
  [512, "ok"],
  [1024, "warning"],
  [2048, "critical"],
])("calls syncs slow only when their whole bucket is beyond the limit: up to %i ms", (fsyncMs, level) =>
  expect(figuresOf([memberOf("a"), memberOf("b", { fsyncMs })]).sync).toMatchObject({ member: "b", fsyncMs, level }),
);
