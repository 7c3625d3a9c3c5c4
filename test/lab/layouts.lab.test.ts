/**
 * One layout of `npm run test:cases -- layouts`, with the traits that have done most harm.
 * @module-tag promise/listed-clients
 * @module-tag control-plane
 */
import { expect, test } from "vitest";
import { passing } from "../cases/fixed-cases.ts";
import { layouts } from "../cases/kinds/layouts.ts";
import { needFlanneld } from "../layouts/programs.ts";
import { needClients } from "../recovery/real-clients.ts";

const pass = passing(layouts);

test("an API server that requires the etcd on its loopback follows when that member moves", async () => {
  needClients();
  needFlanneld();
  const { acts } = await pass("gate");
  expect(acts).toContain("up (3)");
}, 900_000);
