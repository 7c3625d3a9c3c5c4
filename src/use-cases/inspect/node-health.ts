/** Health of a cluster of kubeadm. Only the nodes show a member that has founded its own cluster, or an API server. */
import type { Spec } from "../../cluster-file/spec.js";
import type { ConnectionHealth } from "../../engine/observe/endpoint-health.js";
import { observe } from "../../engine/observe/observe.js";
import { observeVerdict } from "../../engine/observe/verdict/observe-answers.js";
import type { World } from "../../world/world.js";
import { health } from "./health.js";

/** `healthy` stays etcd's own answer; `verdict` is that of `status`, unless all is well. @param deadline milliseconds */
export async function healthWithNodes(spec: Spec, world: World, deadline?: number): Promise<ConnectionHealth> {
  const [found, verdict] = await Promise.all([
    health(spec, world, deadline),
    observe(spec, world, []).then((observation) => observeVerdict(spec, world, observation)),
  ]);
  return verdict.state === "healthy" ? found : { ...found, verdict };
}
