/**
 * The next move of a migration or its undo. It follows from what is observed and from the stored record alone, so a run
 * that was killed anywhere goes on like any other. Pure.
 */
import { isDeepStrictEqual } from "node:util";
import type { SetPod } from "../../adapters/host/host.ts";
import type { Definition } from "../../platforms/bitnami/migration/manifests.ts";
import { targetOf, type MigrationRecord } from "./record.ts";

export interface SeenMember extends SetPod {
  /** It has committed a proposal, as a voter without an alarm. */
  readonly serves: boolean;
  readonly isLeader: boolean;
  /** The pods to which it has a connection; undefined when it does not tell. */
  readonly peers: readonly string[] | undefined;
}

export interface SeenSet {
  readonly record: MigrationRecord | undefined;
  readonly definition: Definition;
  /** The controller has seen that definition, so `isCurrent` refers to it. */
  readonly isSettled: boolean;
  readonly members: readonly SeenMember[];
}

export type Move =
  | { readonly kind: "save" | "compare" | "close" | "done" }
  | { readonly kind: "define"; readonly definition: Definition }
  | { readonly kind: "transfer"; readonly pod: string; readonly to: string }
  | { readonly kind: "replace"; readonly pod: string; readonly uid: string }
  | { readonly kind: "wait" | "stop"; readonly why: string };

/**
 * @param goal the record as it is while the run goes on
 * @param isCompared this run has compared the members' data since it last replaced a pod
 */
export function nextMove(goal: MigrationRecord, seen: SeenSet, isCompared: boolean): Move {
  const { record, definition, members } = seen;
  const template = targetOf(goal);
  const hasTemplate = isDeepStrictEqual(definition.template, template);
  const isClosed = isDeepStrictEqual(record, goal.direction === "back" ? undefined : { ...goal, isFinished: true });
  if (isClosed && hasTemplate) return { kind: "done" };
  if (!isDeepStrictEqual(record, goal)) return { kind: "save" };
  // Under any other strategy, the controller would replace the pods by itself.
  const held: Move = { kind: "define", definition: { template, updateStrategy: { type: "OnDelete" } } };
  if (!hasTemplate) return held;
  if (!seen.isSettled) return { kind: "wait", why: "the controller has not seen the StatefulSet's definition" };
  const old = members.filter(({ uid, isCurrent }) => uid !== undefined && !isCurrent).toReversed();
  if (old.length > 0 && definition.updateStrategy.type !== "OnDelete") return held;

  const needless = old.find((member) => isNeedless(member, members));
  if (needless !== undefined) return replace(needless);
  const failed = members.find(({ isCurrent, failure }) => isCurrent && failure !== undefined);
  if (failed !== undefined) return { kind: "stop", why: `the pod ${failed.name} does not start: ${failed.failure}` };
  const why = whyUnsound(members);
  if (why !== undefined) return { kind: "wait", why };
  if (!isCompared) return { kind: "compare" };

  const next = old.find(({ isLeader }) => !isLeader) ?? old[0];
  const successor = members.find((member) => member !== next);
  if (next?.isLeader === true && successor !== undefined)
    return { kind: "transfer", pod: next.name, to: successor.name };
  if (next !== undefined) return replace(next);
  if (isDeepStrictEqual(definition.updateStrategy, goal.before.updateStrategy)) return { kind: "close" };
  return { kind: "define", definition: { template, updateStrategy: goal.before.updateStrategy } };
}

const replace = ({ name, uid = "" }: SeenMember): Move => ({ kind: "replace", pod: name, uid });

/** Its end costs no quorum. A missing answer alone does not show that, since the way to the pod may be at fault. */
function isNeedless(member: SeenMember, all: readonly SeenMember[]): boolean {
  if (member.serves) return false;
  const others = all.filter((other) => other !== member);
  return !member.isRunning || (!member.isReady && whyUnsound(others) === undefined);
}

/** @returns undefined when all of these serve, get clients from their Service, and reach each other */
export function whyUnsound(members: readonly SeenMember[]): string | undefined {
  for (const { name, uid, serves, isReady } of members) {
    if (uid === undefined) return `the pod ${name} is ending, or does not exist`;
    if (!serves) return `${name} does not serve, or has an alarm`;
    if (!isReady) return `the pod ${name} is not ready`;
  }
  for (const member of members) {
    const missing = members.find((other) => other !== member && !areConnected(member, other));
    if (missing !== undefined) return `${member.name} is not seen to be connected to ${missing.name}`;
  }
  return undefined;
}

/** One side is enough: after a late failure of a dial to the former pod, etcd can call an idle peer inactive for good. */
const areConnected = (a: SeenMember, b: SeenMember): boolean =>
  a.peers?.includes(b.name) === true || b.peers?.includes(a.name) === true;
