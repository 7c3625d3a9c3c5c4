/** A StatefulSet, from an imitated Mac. */
import { afterAll } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { Scene } from "./anywhere.ts";
import { createPodsLab } from "./by-pods.ts";
import { journeyOf } from "./journey.ts";

needClients();
const site = await createPodsLab();
afterAll(() => site.destroy());

journeyOf(
  new Scene(
    () => site.statefulSet("bank", { localVolumes: true, fromMac: true }),
    () => "etcd",
  ),
);
