/**
 * No stage leaves a listed client without a serving endpoint, without trust, or without a unit that it needs. The client
 * is updated right before such a stage, so it restarts as seldom as possible. If that cannot help, the stage waits.
 */
import { namesText } from "../../../base/errors/advice.ts";
import type { ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import type { Facts } from "../../observe/facts.ts";
import { effectOf, kindOf, startsProcess, type Step } from "../../steps/kinds.ts";
import type { PlanRequest, ProposedStage, Rule } from "../request.ts";
import { replacesExpiredCa } from "../trust-phase.ts";
import { safeUpdate, stageOfUpdates } from "./client-stages.ts";
import type { UpdateStep } from "./next-update.ts";
import { isServed, reachOf } from "./reach.ts";
import { clientsIn, type ClientScene, type ClientWithFacts } from "./scene.ts";

/** A stage that waits for a client. */
export interface Stranding extends ClientWithFacts {
  readonly stage: ProposedStage;
  readonly loss: Loss;
}

interface Loss {
  /** "risk": an update comes first if it can, and otherwise the stage goes on. */
  readonly of: "endpoints" | "overrides" | "trust" | "unit" | "risk";
  /** A clause. */
  readonly text: string;
  /** For a loss of a unit: the members whose units these are. */
  readonly members?: readonly string[];
}

interface Next {
  readonly stage: ProposedStage | undefined;
  readonly held: readonly Stranding[];
}

/** The next stage of the members' rules, or the update that must come before it. */
export function nextWithoutStranding(
  rules: readonly Rule[],
  request: PlanRequest,
  scene: ClientScene,
  now: Facts,
): Next {
  const held: Stranding[] = [];
  for (const rule of rules) {
    const stage = rule(request, now);
    if (stage === undefined || stage.steps.length === 0) continue;
    const judged = purposeOf(stage, rule, request, now);
    const needing = needingUnits(judged, scene, now);
    // Under an expired CA, no client can connect anyway.
    const affected = needing.length > 0 || replacesExpiredCa(request, now) ? needing : strandedBy(judged, scene, now);
    const updates = affected.flatMap((one) => helpingUpdate(one, scene, now) ?? []);
    if (updates.length > 0) return { stage: stageOfUpdates(updates, now), held };
    const waiting = affected.filter((one) => !isAccepted(one, scene));
    if (waiting.length === 0) return { stage, held };
    const harmless = changesUsers(stage) ? harmlessStartOf(stage, scene, now) : [];
    if (harmless.length > 0) return { stage: { ...stage, steps: harmless }, held };
    held.push(...waiting);
    // Later rules build on the earlier ones, except that a member can join before another is removed.
    if (!judged.steps.every(({ kind }) => kind === "remove-member")) break;
  }
  return { stage: undefined, held };
}

/** Leadership is transferred for the stage that follows, so it waits with that one, and comes after the client's update. */
function purposeOf(stage: ProposedStage, rule: Rule, request: PlanRequest, now: Facts): ProposedStage {
  const [only, ...others] = stage.steps;
  if (only?.kind !== "move-leader" || others.length > 0) return stage;
  return rule(request, effectOf(only, now)) ?? stage;
}

/** The clients that would lose or be stopped by the unit of a member. */
function needingUnits(stage: ProposedStage, scene: ClientScene, now: Facts): Stranding[] {
  function takesUnit({ kind, member }: Step, isBound: boolean): boolean {
    // Taking out or restarting a member that is down is a repair, and costs the client nothing.
    if (now.members[member]?.serving !== "yes") return false;
    if (kind === "remove-member") return now.members[member].membership === "former";
    return kind === "restart-member" && isBound && scene.choices.downtime !== true;
  }
  return clientsIn(scene.spec, now).flatMap(({ client, own }): Stranding[] => {
    const steps = stage.steps.filter((step) =>
      own.requires.some(
        ({ member, isBound }) => member === step.member && takesUnit(step, isBound && own.state === "started"),
      ),
    );
    if (steps.length === 0) return [];
    const members = steps.map(({ member }) => member);
    const text = steps.some(({ kind }) => kind === "restart-member")
      ? `systemd would stop it together with the unit of ${namesText(members)}`
      : `it needs the unit of ${namesText(members)}, which would be deleted`;
    return [{ client, own, stage, loss: { of: "unit", text, members } }];
  });
}

const changesUsers = ({ steps }: ProposedStage): boolean =>
  steps.some((step) => kindOf(step).guardedBy?.includes("auth") === true);

/** A client can change to its new user once that exists, and before the old one goes. */
function harmlessStartOf(stage: ProposedStage, scene: ClientScene, now: Facts): readonly Step[] {
  const strands = (length: number): boolean =>
    strandedBy({ ...stage, steps: stage.steps.slice(0, length) }, scene, now).some((one) => !isAccepted(one, scene));
  const first = stage.steps.findIndex((_step, index) => strands(index + 1));
  return stage.steps.slice(0, first);
}

const strandedBy = (stage: ProposedStage, scene: ClientScene, now: Facts): Stranding[] =>
  clientsIn(scene.spec, now).flatMap(({ client, own }) => {
    const loss = own.state === "absent" ? undefined : lossBy(stage, scene, client, now);
    return loss === undefined ? [] : [{ client, own, stage, loss }];
  });

function lossBy({ steps }: ProposedStage, scene: ClientScene, client: ListedClient, now: Facts): Loss | undefined {
  const before = reachOf(scene, client, now);
  if (!isServed(before)) return undefined;
  const then = steps.reduce((facts, step) => effectOf(step, facts), now);
  const after = reachOf(scene, client, then);
  const usable = before.members.filter((name) => !(name in before.obstacles));
  const obstacle = usable.map((name) => after.obstacles[name]).find((text) => text !== undefined);
  if (obstacle !== undefined) return { of: "trust", text: `afterwards, ${obstacle}` };
  if (!isServed(after)) return { of: "endpoints", text: `it is known to reach only ${namesText(usable)}` };
  if (before.overridden.some((members, index) => members.length > 0 && after.overridden[index]?.length === 0))
    return { of: "overrides", text: "its --etcd-servers-overrides would name no member any more" };
  if (now.clients?.[client.name]?.isStale === true && steps.some((step) => kindOf(step).risk === "access"))
    return { of: "risk", text: "it may still use its old certificate" };
  const isAway = (name: string): boolean => steps.some((step) => step.member === name && startsProcess(step));
  return usable.every(isAway) ? { of: "risk", text: "its only member restarts" } : undefined;
}

function helpingUpdate(stranding: Stranding, scene: ClientScene, now: Facts): UpdateStep | undefined {
  const step = stranding.loss.of === "unit" ? undefined : safeUpdate(scene, stranding, now);
  if (step === undefined) return undefined;
  const left = lossBy(stranding.stage, scene, stranding.client, effectOf(step, now));
  return left === undefined || (left.of === "risk" && stranding.loss.of !== "risk") ? step : undefined;
}

function isAccepted({ loss, own, stage }: Stranding, { choices }: ClientScene): boolean {
  if (loss.of === "risk") return true;
  if (loss.of === "trust")
    return own.uses.certificate?.state === "revoked" || (choices.dropOldCa === true && !changesUsers(stage));
  // A single member's new address cannot be delivered before it serves there.
  const followsAfterwards = loss.of === "endpoints" && own.source !== "owner" && own.balancers.length === 0;
  return choices.downtime === true && followsAfterwards && stage.steps.some(startsProcess);
}
