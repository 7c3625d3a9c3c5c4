/**
 * What the last release's repairs have stored on a container's volume.
 * @module-tag promise/stored-data
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "../releases/each-release.ts";
import { buildLastRelease } from "../releases/releases.ts";
import { needClients } from "../recovery/real-clients.ts";
import { volumesIn } from "../releases/suites/volumes.ts";
import { docker } from "../releases/runtimes.ts";

needClients();
beforeAll(() => buildLastRelease());

ofLastRelease(volumesIn(docker));
