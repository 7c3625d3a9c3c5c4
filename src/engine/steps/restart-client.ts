import { namesText } from "../../base/errors/advice.ts";
import { clientNamed } from "../../cluster-file/clients/listed-client.ts";
import { deliverToClient } from "./deliver-to-client.ts";
import type { StepKind } from "./step.ts";
import { flagEdits, partsOf, withUpdate, type ClientUpdate } from "./update-client.ts";
import { longestStartMs } from "../observe/clients/observe-client.ts";

/** Update a listed client and restart it, in one step, since kubelet restarts a pod as soon as its manifest changes. */
export interface RestartClient extends ClientUpdate {
  readonly kind: "restart-client";
  /** One of these other API servers must be ready first. */
  readonly relieved: readonly string[];
  /** Its old files still reach the cluster, so they return if it does not become ready. */
  readonly putsBack: boolean;
  /** The running units that depend on it, and that are not restarted with it; absent when there is none. */
  readonly dependents?: readonly string[];
  /** The units that the commands of its own unit stop or restart; absent when there is none. */
  readonly interrupts?: readonly string[];
}

export const restartClient: StepKind<RestartClient> = {
  kind: "restart-client",
  risk: "restart",
  actsOn: "client",
  // The old process may take a minute to end.
  timeoutMs: 240_000,
  guardedBy: ["api-servers"],
  guardTimeoutMs: longestStartMs,
  startsClient: true,
  title(step) {
    const parts = partsOf(step);
    const others = step.interrupts === undefined ? "" : ` together with ${namesText(step.interrupts)}`;
    const restart = `restart it${others}${step.dependents === undefined ? "" : `, but not ${namesText(step.dependents)}`}`;
    return parts === "" ? `${restart}, so that it loads its present files` : `update ${parts}; ${restart}`;
  },
  edits: flagEdits,
  guard({ member, relieved }, { clients }) {
    const isReady = (name: string): boolean => clients?.[name]?.isReady === true;
    if (relieved.length === 0 || !isReady(member) || relieved.some(isReady)) return undefined;
    return { code: "E_LAST_API_SERVER", message: `${member} is the only ready API server, so it was not restarted` };
  },
  effect: (step, now) => withUpdate(step, now, true),
  run: (step, context) =>
    deliverToClient(step, context, [{ do: "restart-client", client: clientNamed(context.spec, step.member) }]),
};
