/** What the last release's repairs have stored on a pod's volume, and in its annotation. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "../releases/each-release.js";
import { buildLastRelease } from "../releases/releases.js";
import { needClients } from "../recovery/real-clients.js";
import { volumesIn, type Runtime } from "../releases/suites/volumes.js";
import { createPodsLab } from "./by-pods.js";

needClients();
beforeAll(() => buildLastRelease());

async function pods(): Promise<Runtime> {
  const site = await createPodsLab();
  return {
    single: (name) => site.statefulSet(name, { members: 1 }),
    nameOf: () => "etcd",
    destroy: () => site.destroy(),
  };
}

ofLastRelease(volumesIn(pods));
