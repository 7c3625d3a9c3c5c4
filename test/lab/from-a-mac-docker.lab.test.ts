/** A Compose project, from an imitated Mac. */
import { afterAll } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { Scene } from "./anywhere.ts";
import { createDockerLab } from "./by-docker.ts";
import { journeyOf } from "./journey.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());

journeyOf(
  new Scene(
    () => site.compose("shop", { overSsh: true, fromMac: true }),
    ({ name }) => name,
  ),
);
