/** What the earlier releases' repairs have stored on a container's volume. */
import { beforeAll } from "vitest";
import { ofEarlierReleases } from "../releases/each-release.ts";
import { buildReleases } from "../releases/releases.ts";
import { needClients } from "../recovery/real-clients.ts";
import { volumesIn } from "../releases/suites/volumes.ts";
import { docker } from "../releases/runtimes.ts";

needClients();
beforeAll(() => buildReleases());

ofEarlierReleases(volumesIn(docker), "1b0bec2");
