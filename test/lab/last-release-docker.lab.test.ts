/** What the last release's repairs have stored on a container's volume. */
import { beforeAll } from "vitest";
import { ofLastRelease } from "../releases/each-release.js";
import { buildLastRelease } from "../releases/releases.js";
import { needClients } from "../recovery/real-clients.js";
import { volumesIn, type Runtime } from "../releases/suites/volumes.js";
import { createDockerLab } from "./by-docker.js";

needClients();
beforeAll(() => buildLastRelease());

async function docker(): Promise<Runtime> {
  const site = await createDockerLab();
  return {
    single: (name) => site.run(name, { overSsh: true }),
    nameOf: ({ name }) => name,
    destroy: () => site.destroy(),
  };
}

ofLastRelease(volumesIn(docker));
