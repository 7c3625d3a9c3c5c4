/** A few cases of `npm run test:cases -- rescue`; an exploration takes others. */
import { expect, test } from "vitest";
import { passing } from "../cases/fixed-cases.ts";
import { rescue } from "../cases/kinds/rescue.ts";
import { everyPoint, seed } from "../support/matrix.ts";

const perRun = 3;
const cases = everyPoint(perRun).map((number) => rescue.named(String(perRun * (seed - 1) + number), {}));
const pass = passing(rescue);

test.each(cases.map((one) => [one.id, rescue.describe(one), one] as const))(
  "quorate gets back what etcd's own tools get, and goes on, in %s: %s",
  async (_id, _description, one) => {
    expect((await pass(one)).labels).toBeOneOf([["rescued"], ["nothing to save"]]);
  },
);
