import { expect, it } from "vitest";
import { contentFaults, orderFaults, valueOf, type Stored, type Written } from "./known-content.ts";

const write = (key: string, revision: number, cluster: string): Written => ({
  type: "written",
  key,
  revision,
  cluster,
});
const [kept, later, fresh] = [write("a", 2, "old"), write("b", 3, "old"), write("c", 100, "new")];
const storeOf = (writes: readonly Written[]): Stored =>
  new Map(writes.map(({ key, revision }) => [key, { value: valueOf(key), revision }]));

it.each([
  [[], [kept, fresh]],
  [["a of revision 2 is lost"], [fresh]],
  [["c of revision 100 is lost"], [kept]],
  [["b is later than revision 2, and is there"], [kept, later, fresh]],
  [["a has changed"], [{ ...kept, revision: 7 }, fresh]],
])("the check of a restore finds %j", (faults, stored) => {
  expect(contentFaults([kept, later, fresh], storeOf(stored), 2)).toEqual(faults);
});

it("a revision that goes back is found", () => {
  expect(orderFaults([kept, fresh, later])).toEqual(["written: the revision went back to 3"]);
});
