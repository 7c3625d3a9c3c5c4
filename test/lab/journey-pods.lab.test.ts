/** A StatefulSet on a real node, with TLS, a password, a user other than root, and `fsGroup`. */
import { afterAll } from "vitest";
import { needClients } from "../recovery/real-clients.js";
import { Scene, secured } from "./anywhere.js";
import { createPodsLab } from "./by-pods.js";
import { journeyOf } from "./journey.js";

needClients();
const site = await createPodsLab();
afterAll(() => site.destroy());

journeyOf(
  new Scene(
    () => site.statefulSet("bank", { ...secured, nonRoot: true, localVolumes: true }),
    () => "etcd",
  ),
);
