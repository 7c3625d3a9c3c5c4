/**
 * What the earlier releases' repairs have stored on a pod's volume, and in its annotation.
 * @module-tag control-plane
 */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "../releases/each-release.ts";
import { buildReleases } from "../releases/releases.ts";
import { needClients } from "../recovery/real-clients.ts";
import { volumesIn } from "../releases/suites/volumes.ts";
import { pods } from "../releases/runtimes.ts";

needClients();
beforeAll(() => buildReleases());

ofEarlierReleases(volumesIn(pods), "1b0bec2");
