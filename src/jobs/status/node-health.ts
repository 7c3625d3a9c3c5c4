/** Health with what only the hosts show: an unfinished restore, an API server, a pod that has lost its data. */
import type { Spec } from "../../cluster-file/spec.ts";
import type { ConnectionHealth } from "../../engine/observe/endpoint-health.ts";
import { observe } from "../../engine/observe/observe.ts";
import { observeVerdict } from "../../engine/diagnosis/verdict/observe-answers.ts";
import type { World } from "../../world/world.ts";
import { health } from "../connect/ask-health.ts";
import { withUnfinishedRun } from "./unfinished-run.ts";

/** `healthy` stays etcd's own answer; `verdict` is that of `status`, unless all is well. @param deadline milliseconds */
export async function healthWithNodes(spec: Spec, world: World, deadline?: number): Promise<ConnectionHealth> {
  const [found, judged] = await Promise.all([
    health(spec, world, deadline),
    observe(spec, world, []).then((observation) => observeVerdict(spec, world, observation)),
  ]);
  const verdict = await withUnfinishedRun(judged, world);
  return verdict.state === "healthy" && verdict.unfinishedRun === undefined ? found : { ...found, verdict };
}
