/** The runtimes in which a release repairs a member on a volume. */
import { createDockerLab } from "../lab/by-docker.ts";
import { createPodsLab } from "../lab/by-pods.ts";
import type { Runtime } from "./suites/volumes.ts";

export async function docker(): Promise<Runtime> {
  const site = await createDockerLab();
  return {
    single: (name) => site.run(name, { overSsh: true }),
    nameOf: ({ name }) => name,
    destroy: () => site.destroy(),
  };
}

export async function pods(): Promise<Runtime> {
  const site = await createPodsLab();
  return {
    single: (name) => site.statefulSet(name, { members: 1 }),
    nameOf: () => "etcd",
    destroy: () => site.destroy(),
  };
}
