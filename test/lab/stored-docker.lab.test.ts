/** What the repairs of releases have stored on a container's volume. */
import { afterAll } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { docker } from "../releases/volume-runtimes.ts";
import { volumeTests } from "../releases/volume-tests.ts";

needClients();
const runtime = await docker();
afterAll(() => runtime.destroy());

volumeTests("docker", runtime);
