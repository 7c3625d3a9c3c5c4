/** The context of a caller that has read the cluster file and opened a world itself, as `serve` has. */
import { dirname } from "node:path";
import { invariant } from "../base/errors/errors.js";
import type { Spec } from "../cluster-file/spec.js";
import type { World } from "../world/world.js";
import type { Context } from "./context.js";

/**
 * The world stays open. Jobs that need a world of another kind, such as one behind the fence, cannot use this context.
 * @param run command: for the lock and the journal. text: that of the cluster file from which the spec was read
 */
export function worldContext(
  spec: Spec,
  world: World,
  run: { readonly command: string; readonly text?: string },
): Context {
  return {
    file: spec.file,
    cwd: dirname(spec.file),
    command: run.command,
    options: {},
    readSpec: async () => spec,
    readText: async () => run.text,
    inWorld(needs, work) {
      const isUsual = needs.spec === undefined && needs.renew === undefined && needs.behindFence !== true;
      invariant(isUsual, "the job can use the world of its caller");
      return work(spec, world);
    },
    inApi: (work) => work(spec, world),
    inVaults: (work) => work(world, spec),
  };
}
