/**
 * A StatefulSet, from an imitated Mac.
 * @module-tag control-plane
 */
import { afterAll } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { testOn } from "../harness/fixture.ts";
import { createPodsLab } from "../harness/drivers/pods.ts";
import { journey } from "../harness/repairs.ts";

needClients();
const site = await createPodsLab();
afterAll(() => site.destroy());

journey(testOn(() => site.statefulSet("bank", { localVolumes: true, fromMac: true })));
