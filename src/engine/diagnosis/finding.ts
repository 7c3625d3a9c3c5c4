/** A cause as `doctor` reports it, and the judge that finds it. Types only. */
import type { Instructions } from "../../base/errors/remedy.ts";
import type { ClusterEvidence } from "./evidence/cluster-evidence.ts";
import type { Cause } from "../observe/verdict.ts";

/** Plain JSON. `members` are those at fault, not those that suffer. The texts may contain outside text. */
export interface Finding extends Omit<Cause, keyof Instructions>, Instructions {
  /** What users notice, as a clause, such as "writes are refused: the database has reached its quota". */
  readonly symptom: string;
  /**
   * down: the cluster serves no writes. member: a member does not serve, or serves wrong data. slow: requests wait.
   * risk: nothing fails yet. note: no fault, but it explains what someone may have seen.
   */
  readonly impact: "down" | "member" | "slow" | "risk" | "note";
  /** certain: the evidence fits nothing else. likely: it fits this best. possible: it fits another cause as well. */
  readonly certainty: "certain" | "likely" | "possible";
  /** How to tell this cause from the others that fit. Every finding that is only possible has one. */
  readonly test?: string | undefined;
  /** A risk that becomes an outage when members are restarted. */
  readonly breaksRestart?: boolean | undefined;
  /** The evidence shows that it is over. */
  readonly isPast?: boolean | undefined;
  /** Its first and last sign, in milliseconds since the epoch. */
  readonly since?: number | undefined;
  readonly until?: number | undefined;
  /** What its remedies give up, or that this is not known; absent when they touch no data. */
  readonly loses?: string | undefined;
  readonly prevent?: string | undefined;
  /** Set where people reach for a restore, although the data is sound. */
  readonly restoreIsUseless?: true | undefined;
  /** The findings that are only its consequences. They are left out. */
  readonly explains?: readonly Consequence[] | undefined;
}

/** A finding as its judge gives it: the remedies have no words yet. */
export type Found = Omit<Finding, "id" | "next" | "steps" | "commands">;

export interface Consequence {
  readonly id: string;
  /** Only findings about these members; by default about any. */
  readonly members?: readonly string[] | undefined;
}

/** One cause. */
export interface Judge {
  readonly id: string;
  /** For the table of causes in the docs: the texts that people search for, how it is told, and what mends it. */
  readonly texts: readonly string[];
  readonly cause: string;
  readonly remedy: string;
  /** It says only that members fail. So doctor leaves it out where another finding says why they do. */
  readonly isGeneral?: true;
  /** A general finding that stays beside causes which are only possible, since its steps may be the ones that help. */
  readonly outranksGuesses?: true;
  /** It does not say why at all, so for doctor the cause is not known. */
  readonly isOnlySign?: true;
  /** It only guesses, so it gives way to every other fault that lasts. */
  readonly isLastResort?: true;
  /** No other repair works while it holds, so doctor names it before all other findings. */
  readonly isFirst?: true;
  /** The member crashes at one of its next writes, so even as a risk it comes before findings about speed. */
  readonly outranksSlowness?: true;
  /** It is observed, and not concluded. */
  readonly isCertain?: true;
  /** While it holds, the cluster is not healthy, even if all members serve. `mayHideFault` must know its signs. */
  readonly degrades?: true;
  /** The same for a fault of the node around a member. */
  readonly isOfNode?: true;
  /** IDs of all findings about the same members that are its consequences. No other gives way to it. */
  readonly leadsTo?: readonly string[];
  readonly restoreIsUseless?: true;
  /** Its cause may be there although neither the rates of a short sample nor the totals show it (calm.ts). */
  needsFullSample?(evidence: ClusterEvidence): boolean;
  /** Pure. It finds nothing where the evidence is missing. */
  judge(evidence: ClusterEvidence): Found[];
}
