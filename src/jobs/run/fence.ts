import { invariant } from "../../base/errors/errors.js";
import type { Fenced } from "./prepared.js";
import type { ChangeResult } from "./result.js";

/** @param job opens its own world; called again, for one behind the fence, if its `prepare` has asked for that */
export async function behindFenceIfAsked<Result extends ChangeResult>(
  job: (isAsked: boolean) => Promise<Result | Fenced>,
): Promise<Result> {
  const open = await job(false);
  if ("outcome" in open) return open;
  const behind = await job(true);
  invariant("outcome" in behind, "the world reaches behind the fence");
  return behind;
}
