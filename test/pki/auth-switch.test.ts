import { expect, test } from "vitest";
import { isNewSwitch, joinSwitches } from "../../src/adapters/pki/auth-switch.ts";

const on = { at: 1, isEnabled: true, clusterId: "a1", index: "20" };
const off = { at: 2, isEnabled: false, clusterId: "a1", index: "30" };

test("the later switch wins on either machine", () => {
  expect([joinSwitches(on, off, true), joinSwitches(off, on, true)]).toEqual([off, off]);
});

test("records that nobody has signed enable authentication, and do not switch it off", () => {
  expect(joinSwitches(on, off, false)).toEqual(on);
  expect(joinSwitches(off, { ...on, at: 3 }, false)).toEqual({ ...on, at: 3 });
});

test("the same state is recorded again only for another cluster, or one that has begun again", () => {
  const seen = [{ index: "25" }, { index: "5" }, { clusterId: "b2" }, { isEnabled: false }];
  expect(seen.map((change) => isNewSwitch(on, { ...on, ...change }))).toEqual([false, true, true, true]);
});
