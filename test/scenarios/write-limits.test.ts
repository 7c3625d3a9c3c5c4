/**
 * Settings with which a cluster would be healthy and refuse every write.
 * @module-tag slow
 */
import { expect, it } from "vitest";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const mebibyte = 2 ** 20;
const quota = (bytes: number) => ({ "quota-backend-bytes": String(bytes) });

async function change(before: Record<string, string>, dbSize: number, after: Record<string, string>) {
  const world = new FakeWorld(sampleSpec({ settings: before }));
  await attempt(world);
  world.machine("b").dbSize = dbSize;
  const { plan, report } = await attempt(world, { spec: sampleSpec({ settings: after }) });
  return [...(plan?.problems ?? []).map(({ severity, code }) => `${severity} ${code}`), report !== undefined];
}

it.each([
  ["a quota of 8 bytes", {}, 20_480, quota(8), "E_SPEC_QUOTA"],
  ["a quota below the largest database", {}, 90 * mebibyte, quota(64 * mebibyte), "E_SPEC_QUOTA"],
  ["the default quota for a larger database", quota(8_192 * mebibyte), 3_000 * mebibyte, {}, "E_SPEC_QUOTA"],
  ["requests of 2 bytes", {}, 20_480, { "max-request-bytes": "2" }, "E_SPEC_SETTING"],
  ["transactions without operations", {}, 20_480, { "max-txn-ops": "0" }, "E_SPEC_SETTING"],
])("%s is refused before any restart", async (_, before, dbSize, after, code) => {
  expect(await change(before, dbSize, after)).toEqual([`refuse ${code}`, false]);
});

it("a new cluster is refused with a quota below an empty database", async () => {
  const { plan } = await attempt(new FakeWorld(sampleSpec({ settings: quota(8) })));
  expect(plan?.problems).toMatchObject([{ code: "E_SPEC_QUOTA", severity: "refuse" }]);
});

it("a lower quota with room is rolled out", async () => {
  expect(await change({}, 10 * mebibyte, quota(64 * mebibyte))).toEqual([true]);
});

it("a full cluster can be changed, with a warning when its higher quota is still too low", async () => {
  const full = quota(64 * mebibyte);
  expect(await change(full, 90 * mebibyte, { ...full, "max-wals": "6" })).toEqual([true]);
  expect(await change(full, 90 * mebibyte, quota(80 * mebibyte))).toEqual(["warn E_SPEC_QUOTA", true]);
});
