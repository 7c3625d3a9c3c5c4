/** Advice, and functions to create it. */
import { byHand, unlessKept } from "../../../base/errors/advice.ts";
import type { Instructions, Remedy } from "../../../base/errors/remedy.ts";
import { platformAt } from "../../../platforms/every-platform.ts";
import { instructionsFor } from "../../../platforms/instructions.ts";
import type { Platform } from "../../../platforms/platform.ts";
import type { Site } from "../../../platforms/site.ts";
import type { Cause } from "../../observe/verdict.ts";
import type { AdvisedCluster, AdvisedMember } from "./input.ts";

/** `remedies`, `steps` and `commands` are those of `do`. Advice that only `adopt` gives has none. */
export interface Advice extends Partial<Omit<Instructions, "next">> {
  /** Stable name of this advice. */
  readonly id: string;
  /** critical: data, access or the quorum is at risk. warn: likely to cause problems later. note: for information. */
  readonly severity: "critical" | "warn" | "note";
  /** Absent when the advice is about the whole cluster. */
  readonly member?: string;
  /** What was observed. */
  readonly what: string;
  /** Why that matters. */
  readonly why: string;
  /** What to do about it. */
  readonly do: string;
  /** Documentation or source code that confirms it. */
  readonly source: string;
}

/** Advice as its check gives it. A sentence is enough for a step that has no command and is the same everywhere. */
export interface Draft extends Omit<Advice, "do" | keyof Instructions> {
  readonly do: string | readonly Remedy[] | Cause;
  /** The causes of the verdict that `what` names. */
  readonly names?: readonly Cause[] | undefined;
}

/** @returns undefined in place of advice that does not apply */
export type Check = (cluster: AdvisedCluster) => readonly (Draft | undefined)[];

const ownSite: Site = { access: "cluster-file", quorateWords: [], members: [] };

export const siteIn = ({ site = ownSite }: AdvisedCluster): Site => site;

export const hasHosts = (cluster: AdvisedCluster): boolean => siteIn(cluster).access === "cluster-file";

export const platformIn = (cluster: AdvisedCluster): Platform => platformAt(siteIn(cluster));

/** A change of flags, which a platform that keeps the settings makes in its own way. */
export const setting = (usual: string, change = usual): Remedy[] => [
  unlessKept("settings", [byHand`${usual}`], change),
];

export function inWords({ names: _names, do: step, ...draft }: Draft, site: Site = ownSite): Advice {
  const given = typeof step === "string" ? [byHand`${step}`] : step;
  const { next, remedies, steps, commands } = "next" in given ? given : instructionsFor(given, site);
  return { ...draft, do: next, remedies, steps, commands };
}

/** Advice for each member to which it applies; a single one for the cluster if all of several members get the same. */
export function ofMembers(
  { members }: AdvisedCluster,
  speaks: (member: AdvisedMember) => Omit<Draft, "member"> | undefined,
): Draft[] {
  const found = members.flatMap((member) => {
    const advice = speaks(member);
    return advice === undefined ? [] : [{ advice, member: member.name }];
  });
  const [first] = found;
  const same = new Set(found.map(({ advice }) => JSON.stringify(advice))).size === 1;
  if (first === undefined || members.length < 2 || found.length < members.length || !same)
    return found.map(({ advice, member }) => ({ ...advice, member }));
  return [{ ...first.advice, what: `every member: ${first.advice.what}` }];
}

interface MemberAdvice extends Omit<Draft, "member" | "what"> {
  readonly what: string | ((member: AdvisedMember) => string);
}

/** The same advice for every member for which `isTrue` holds. */
export const adviseIf = (
  cluster: AdvisedCluster,
  isTrue: (member: AdvisedMember) => boolean,
  { id, severity, what, ...rest }: MemberAdvice,
): Draft[] =>
  ofMembers(cluster, (member) =>
    isTrue(member) ? { id, severity, what: typeof what === "string" ? what : what(member), ...rest } : undefined,
  );
