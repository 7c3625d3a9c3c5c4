/** Every helper starts through this guard, so no command mounts the volume of a running member without asking. */
import { QuorateError } from "../../../../base/errors/errors.ts";
import { adviceOf } from "../../../../base/errors/advised.ts";
import type { StopEffect } from "../../host.ts";
import { setOff } from "../../set-off.ts";
import type { HelperContainer, HelperRequest, OpenedContainer } from "./runtime.ts";

export interface GuardedContainer extends HelperContainer {
  /** These effects were found before its last start. */
  lastEffects(): readonly StopEffect[];
}

/** Its `start` throws QuorateError E_STOP_EFFECT where it would harm a member that runs, or is about to. */
export function guardedHelper(member: string, container: OpenedContainer, request: HelperRequest): GuardedContainer {
  const helper = container.helper(request);
  let effects: readonly StopEffect[] = [];
  async function start(user?: string): Promise<void> {
    effects = (await helper.effects?.()) ?? [];
    const refusal = setOff(member, { kind: "helper" }, effects).find(({ answer }) => answer !== "warn");
    if (refusal !== undefined && ["running", "starting"].includes((await container.state()).state))
      throw new QuorateError("E_STOP_EFFECT", refusal.message, { where: member, ...adviceOf(refusal) });
    await helper.start(user);
  }
  return { ...helper, start, mayStay: () => effects.length === 0, lastEffects: () => effects };
}
