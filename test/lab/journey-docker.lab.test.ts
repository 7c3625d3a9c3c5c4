/**
 * A Compose project, with quorate on its host.
 * @module-tag promise/docker
 */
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
    () => site.compose("shop"),
    ({ name }) => name,
  ),
);
