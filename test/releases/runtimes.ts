/** The pods in which a built release repairs a member on a volume. */
import { createPodsLab } from "../lab/by-pods.ts";
import type { Runtime } from "./suites/volumes.ts";

export async function pods(): Promise<Runtime> {
  const site = await createPodsLab();
  return {
    single: (name) => site.statefulSet(name, { members: 1 }),
    nameOf: () => "etcd",
    destroy: () => site.destroy(),
  };
}
