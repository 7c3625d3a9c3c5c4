import * as fc from "fast-check";
import { expect, test } from "vitest";
import { viewOf } from "../../src/adapters/etcd/database/byte-view.ts";
import { mayHaveReadings, readingsOf } from "../../src/data/coordination/patroni.ts";
import { patroniKeys } from "./sample-keys.ts";

const parts = fc.constantFrom(...Object.keys(patroniKeys), "members", "optime", "xmembers", "leaders", "pg", "");

test("the scan of a database passes over exactly the names that cannot be Patroni's", async () => {
  await fc.assert(
    fc.property(fc.array(parts, { minLength: 1, maxLength: 4 }), (path) => {
      const name = `/${path.join("/")}`;
      const page = viewOf(Buffer.from(`/members${name}/leader`));
      expect(mayHaveReadings(page, 8, 8 + name.length)).toBe(readingsOf(name).length > 0);
    }),
    { numRuns: 2_000 },
  );
});
