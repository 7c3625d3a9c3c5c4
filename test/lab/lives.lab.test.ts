/** One short life of `npm run test:cases -- lives`, with the faults that have done most harm. */
import { expect, test } from "vitest";
import { passing } from "../cases/fixed-cases.ts";
import { lives } from "../cases/kinds/lives.ts";

const pass = passing(lives);

test("a cluster starts beside a disk with little room, replaces a read-only host, and ends a killed restore", async () => {
  const { acts } = await pass("gate");
  expect(acts).toContain("restore (killed)");
}, 600_000);
