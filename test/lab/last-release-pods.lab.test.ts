/**
 * What the last release's repairs have stored on a pod's volume, and in its annotation.
 * @module-tag control-plane
 */
import { beforeAll } from "vitest";
import { ofLastRelease } from "../releases/each-release.ts";
import { buildLastRelease } from "../releases/releases.ts";
import { needClients } from "../recovery/real-clients.ts";
import { volumesIn } from "../releases/suites/volumes.ts";
import { pods } from "../releases/runtimes.ts";

needClients();
beforeAll(() => buildLastRelease());

ofLastRelease(volumesIn(pods));
