/** Only the survey shows whether a repair continues a run that has fenced its members. */
import { invariant } from "../../base/errors/errors.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { Context, WorldNeeds } from "../connect/context.ts";

/** What `work` returns when it has to reach members behind the fence, and its world cannot. */
export const needsFence: unique symbol = Symbol("the members are behind the fence");

/** Opens the world for a repair. If `work` asks for it, that is called again in a world behind the fence. */
export async function inWorldOfRepair<T>(
  context: Context,
  needs: WorldNeeds,
  work: (site: HostSite, isBehindFence: boolean) => Promise<T | typeof needsFence>,
): Promise<T> {
  const attempt = (behindFence: boolean): Promise<T | typeof needsFence> =>
    context.inWorld({ ...needs, behindFence }, (spec, world) => work({ spec, world }, behindFence));
  const first = await attempt(needs.behindFence === true);
  const result = first === needsFence ? await attempt(true) : first;
  invariant(result !== needsFence, "the world reaches behind the fence");
  return result;
}
