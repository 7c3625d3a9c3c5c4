/** A Compose project, from an imitated Mac. */
import { afterAll } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { testOn } from "../harness/fixture.ts";
import { createDockerLab } from "../harness/drivers/docker.ts";
import { journey } from "../harness/repairs.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());

journey(testOn(() => site.compose("shop", { overSsh: true, fromMac: true })));
