/**
 * Members in the pods of a StatefulSet, on a real node.
 * @module-tag control-plane
 */
import { afterAll } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { repairsIn } from "./anywhere.ts";
import { createPodsLab } from "../harness/drivers/pods.ts";
import { plain, secured } from "../harness/drivers/containers.ts";

needClients();
const site = await createPodsLab();
afterAll(() => site.destroy());

repairsIn("without TLS", [
  {
    title: "without TLS",
    three: () => site.statefulSet("shop", { ...plain, ordered: true }),
    one: () => site.statefulSet("cart", { ...plain, members: 1 }),
  },
  {
    title: "with TLS and a password",
    three: () => site.statefulSet("bank", { ...secured, nonRoot: true }),
    one: () => site.statefulSet("safe", { ...secured, members: 1, nonRoot: true }),
  },
]);
