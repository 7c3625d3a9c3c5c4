/** Why a listed client must not get its update now. */
import { byHand, namesText, quorate } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { isApiServer } from "../../../cluster-file/clients/listed-client.ts";
import type { Facts } from "../../observe/facts.ts";
import { effectOf } from "../../steps/kinds.ts";
import type { RestartClient } from "../../steps/restart-client.ts";
import { otherApiServers, type UpdateStep } from "./next-update.ts";
import { isServed, reachOf } from "./reach.ts";
import type { ClientScene, ClientWithFacts } from "./scene.ts";

export interface Objection {
  /** A clause. */
  readonly text: string;
  /** Present when the restart itself would do harm that the operator can accept. The run then ends as a partial success. */
  readonly remedy?: Remedy;
}

const up = quorate("up");
const upAnyway = quorate("up", "--accept-downtime");

export function objectionToUpdate(
  scene: ClientScene,
  listed: ClientWithFacts,
  step: UpdateStep,
  now: Facts,
): Objection | undefined {
  if (listed.own.state === "absent") return undefined;
  const before = reachOf(scene, listed.client, now);
  const after = reachOf(scene, listed.client, effectOf(step, now));
  const [, obstacle] = Object.entries(after.obstacles).find(([member]) => !(member in before.obstacles)) ?? [];
  if (obstacle !== undefined && isServed(before)) return { text: `with the new files, ${obstacle}` };
  if (isServed(before) && !isServed(after)) return { text: "no member serves at its new endpoints yet" };
  if (step.kind !== "restart-client") return undefined;
  return interruptionBy(scene, step) ?? pauseBy(scene, listed, step, now);
}

/** A client restarts without the units that depend on it, but quorate cannot keep the unit's own commands from running. */
export function interruptionBy({ choices }: ClientScene, { interrupts }: RestartClient): Objection | undefined {
  if (interrupts === undefined || choices.downtime === true) return undefined;
  return {
    text: `its unit has a command that stops or restarts ${namesText(interrupts)}`,
    remedy: byHand`delete that command from the unit, run \`systemctl daemon-reload\` there, and run ${up}; or drain the node, and run ${upAnyway}`,
  };
}

/** An API server that is starting is expected to become ready, and the step's guard waits for that. */
function pauseBy(scene: ClientScene, listed: ClientWithFacts, step: RestartClient, now: Facts): Objection | undefined {
  if (!isOnlyReady(scene, listed, now)) return undefined;
  const text = "it is the only ready API server";
  const others = otherApiServers(scene.spec, step.member, now);
  if (step.relieved.length > 0 && !others.some(({ own }) => own.isStarting)) {
    const names = step.relieved.join(" or ");
    return { text, remedy: byHand`bring ${names} back, and run ${up}; or accept a pause of the API with ${upAnyway}` };
  }
  return scene.choices.clients === "update-without-pause" ? { text } : undefined;
}

export const isOnlyReady = ({ spec }: ClientScene, { client, own }: ClientWithFacts, now: Facts): boolean =>
  isApiServer(client) && own.isReady && !otherApiServers(spec, client.name, now).some((other) => other.own.isReady);
