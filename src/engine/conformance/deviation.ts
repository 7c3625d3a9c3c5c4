import type { Instructions } from "../../base/errors/remedy.ts";

/** One respect in which a cluster is not in the desired state, or that could not be observed. */
export interface Deviation extends Partial<Omit<Instructions, "next">> {
  /** The member concerned; undefined when it is the cluster as a whole. */
  readonly member: string | undefined;
  readonly expected: string;
  readonly found: string;
  /** It could not be observed, so it may be in the desired state or not. */
  readonly unknown?: true;
  /** The deviation may end by itself, for example after an election or when a member has caught up. */
  readonly transient?: true;
  /** The member's keys could not be read after a repair. It may serve again later, without them. */
  readonly unreadable?: true;
  /** Paths of the drop-ins that cause it. Only the operator changes those, so the run has done what it could. */
  readonly dropIns?: readonly string[];
  /** What the operator can do about it, where that is known. `deviationsFrom` makes it of `remedies`. */
  readonly next?: string | undefined;
}

export const deviates = (member: string | undefined, expected: string, found: string): Deviation => ({
  member,
  expected,
  found,
});

export const notSeen = (member: string | undefined, expected: string, why: string): Deviation => ({
  member,
  expected,
  found: `unknown: ${why}`,
  unknown: true,
});

export const transient = (deviation: Deviation): Deviation => ({ ...deviation, transient: true });

export const isByDropIn = ({ dropIns }: Deviation): boolean => dropIns !== undefined;

/** Several members, or several checks, may report the same difference. */
export const distinct = (all: readonly Deviation[]): Deviation[] => [
  ...new Map(all.map((one) => [JSON.stringify(one), one])).values(),
];
