/** What the policy answers. Pure. */
import { byHand, namesText, quorate } from "../../base/errors/advice.ts";
import { advised } from "../../base/errors/instructions.ts";
import type { ByHand } from "../../base/errors/remedy.ts";
import type { HealSpec } from "../../cluster-file/heal.ts";
import type { Repair } from "../../engine/diagnosis/repair.ts";
import type { Reason } from "./reason.ts";

export type HealAction =
  | { readonly kind: "rebuild"; readonly member: string; readonly repair?: Repair }
  | { readonly kind: "replace"; readonly member: string; readonly spare: string }
  | { readonly kind: "shrink"; readonly member: ""; readonly repair: Repair }
  | { readonly kind: "remove-learner"; readonly member: string; readonly id: string }
  | { readonly kind: "retire"; readonly member: string };

export type Decision = Act | Hold;

export interface Act {
  readonly kind: "act";
  readonly action: HealAction;
  readonly reason: Reason;
  /** The rest of the grace period. The plan is made meanwhile, and the decision is then taken once more. */
  readonly inMs: number;
  /** It goes on with the last action in memory. */
  readonly continues: boolean;
}

export type Hold =
  | { readonly kind: "wait"; readonly reason: Reason; readonly needs?: "examination" | "backup" | undefined }
  /** `next` is what a person has to do, and `remedy` the same where a command needs the cluster's flags. */
  | { readonly kind: "leave"; readonly reason: Reason; readonly next: string; readonly remedy?: ByHand };

/** docs/self-healing.md explains each. */
export const waitReasons = [
  "grace",
  "examining",
  "not-observed",
  "peers-connected",
  "unstable",
  "paused",
  "stopped",
  "standby",
  "no-lease",
  "locked",
  "changed",
  "file-invalid",
  "pause",
  "backup",
] as const;

export const leaveReasons = [
  "no-quorum",
  "several",
  "alarm",
  "peers-unknown",
  "membership",
  "maintenance",
  "cause",
  "may-lose-data",
  "no-spare",
  "again",
  "repair-failed",
  "limit",
  "no-backup",
  "file-differs",
  "set-aside",
  "refused",
] as const;

export const wait = (id: (typeof waitReasons)[number], text: string, needs?: "examination" | "backup"): Hold => ({
  kind: "wait",
  reason: { id, text },
  needs,
});

export const leave = (id: (typeof leaveReasons)[number], text: string, next: string | ByHand): Hold => ({
  kind: "leave",
  reason: { id, text },
  ...(typeof next === "string" ? { next } : advised(next)),
});

export const withinGrace = (members: readonly string[], { graceMs }: HealSpec): Hold =>
  wait("grace", `${namesText(members)} may return within ${timeText(graceMs)}`);

/** @param why a clause */
export const act = (action: HealAction, why: string, inMs = 0, continues = false): Act => ({
  kind: "act",
  action,
  reason: { id: action.kind, text: `${titleOf(action)}: ${why}` },
  inMs,
  continues,
});

export function titleOf(action: HealAction): string {
  switch (action.kind) {
    case "rebuild":
      return `rebuild ${action.member}`;
    case "replace":
      return `replace ${action.member} with the spare ${action.spare}`;
    case "shrink":
      return "make room in the database";
    case "remove-learner":
      return `remove the learner ${action.member}`;
    case "retire":
      return `stop the former member ${action.member}, and set its data aside`;
  }
}

/** Such as 10m or 1h30m. */
export function timeText(milliseconds: number): string {
  const seconds = Math.round(milliseconds / 1_000);
  const parts = [
    [Math.floor(seconds / 3_600), "h"],
    [Math.floor(seconds / 60) % 60, "m"],
    [seconds % 60, "s"],
  ] as const;
  return parts.map(([count, unit]) => (count === 0 ? "" : `${count}${unit}`)).join("") || "0s";
}

export const runDoctor: ByHand = byHand`run ${quorate("doctor")}`;

/** An incident gets doctor's own advice in its place, or else `runDoctor`. */
export const seeDoctor: string = advised(runDoctor).next;
