/** What quorate carries out by itself, or why it does not act. The triage chooses the repair of members. Pure. */
import type { Remedy } from "../../base/errors/remedy.ts";
import { userIdOf } from "../../platforms/plain/owner.ts";
import { keeps } from "../../platforms/platform.ts";
import type { Diagnosis } from "./diagnosis.ts";
import { hasRepairs } from "./evidence/access.ts";
import type { ClusterEvidence, MemberEvidence, RefusalEvidence } from "./evidence/cluster-evidence.ts";
import type { Finding } from "./finding.ts";
import { isEmpty } from "./judges/copies.ts";
import { isLed } from "./judges/of-observed.ts";
import { raisersOf } from "./judges/space/fullness.ts";
import { mayHaveOwnWrites, memberNamed } from "./loss.ts";
import { hasServed, jobFor } from "./members/advised-repair.ts";
import { triageOf, wreckIn } from "./members/wreck-in-evidence.ts";
import { isOutage } from "./rank.ts";
import { platformOf } from "./site-of.ts";

/** What is done. Each is a job of the library, with its own survey, plan, guards and lock. */
export type RepairAction =
  /** Members with sound data are started as they are. */
  | { readonly kind: "start"; readonly members: readonly string[] }
  /**
   * The others have a quorum, and one member gets their data. `rebuild` replaces data that is wrong; `recover` also
   * takes a member that is emptied or removed.
   */
  | { readonly kind: "rebuild"; readonly member: string; readonly job: "rebuild" | "recover" }
  /** The data of a member in a container is given to the user that runs etcd, and the member is started. */
  | { readonly kind: "own-data"; readonly member: string }
  /** A learner becomes a voter. */
  | { readonly kind: "promote"; readonly member: string }
  /** Learners that have never started leave the member list. */
  | { readonly kind: "remove"; readonly members: readonly string[] }
  /** Certificates that quorate can issue have expired. */
  | { readonly kind: "renew"; readonly members: readonly string[] }
  /** The cluster goes on from one member's data, or a recovery is continued. */
  | { readonly kind: "recover" }
  /** From the newest backup, or a restore is continued. */
  | { readonly kind: "restore" }
  /** The alarm NOSPACE is armed. keepsHistory: there is room already. */
  | { readonly kind: "recover-space"; readonly keepsHistory: boolean }
  /** Before the alarm. keep: the revisions that a compaction leaves; absent when there is none. */
  | {
      readonly kind: "shrink";
      readonly keep?: number | undefined;
      readonly defragments: boolean;
      readonly needsDowntime: boolean;
    };

/** Plain JSON. */
export type Repair = RepairAction & {
  readonly finding: Finding;
  /** Writes that were acknowledged may be missing afterwards. History that is compacted does not count. */
  readonly mayLoseData: boolean;
  /** What only a person can rule out, as clauses such as "a disk is not mounted". Something else is better then. */
  readonly unless: readonly string[];
};

export interface NoRepair {
  readonly kind: "none";
  /**
   * no-fault: none was found. unknown-cause: there are signs of one, or too little was read. not-certain: the remedy
   * is not safe under every cause that fits. person: only a person can do it. owner: the platform repairs its members
   * in its own way. no-hosts: quorate reaches only the API, or files.
   */
  readonly reason: "no-fault" | "unknown-cause" | "not-certain" | "person" | "owner" | "no-hosts";
  /** The first of those that are left. */
  readonly finding?: Finding | undefined;
  /** There is a repair, and its plan is refused until a person has removed this. */
  readonly obstacle?: Pick<RefusalEvidence, "repair" | "code" | "message" | "next"> | undefined;
}

/**
 * The repair for the first finding that has one, unless a person must first see to the same members. Repairs of members
 * go before those of the database's size: a member can pause for a defragmentation only while all others serve.
 */
export function repairFor(diagnosis: Diagnosis, evidence: ClusterEvidence): Repair | NoRepair {
  const { refusal } = evidence;
  if (refusal !== undefined && refusal.isIfGone !== true) {
    const { repair, code, message, next } = refusal;
    const obstacle = { repair, code, message, next };
    return { kind: "none", reason: "person", finding: diagnosis.findings[0], obstacle };
  }
  const unfinished = continuation(diagnosis, evidence);
  if (unfinished !== undefined) return unfinished;
  const choices = diagnosis.findings.flatMap((finding) => choiceFor(finding, evidence) ?? []);
  const left = choices.filter((choice) => choice.kind === "none");
  const open = choices
    .filter((choice) => choice.kind !== "none")
    .filter((choice) => !left.some((one) => holdsBack(one, choice)));
  const repair = open.find(needsHosts) ?? open[0];
  const [waiting] = diagnosis.findings;
  if (repair === undefined && left.length === 0 && waiting !== undefined)
    return { kind: "none", reason: "person", finding: waiting };
  const isSound = diagnosis.state === "healthy" || diagnosis.state === "no-findings";
  return repair ?? left[0] ?? { kind: "none", reason: isSound ? "no-fault" : "unknown-cause" };
}

/** All other jobs refuse until it has ended. */
function continuation({ findings }: Diagnosis, { unfinished, access }: ClusterEvidence): Repair | NoRepair | undefined {
  const finding = findings.find(({ id }) => id === "unfinished-restore" || id === "unfinished-recovery");
  if (finding === undefined || !hasRepairs(access)) return undefined;
  // A restore that is partly undone goes on only with `--undo`, for which there is no repair.
  if (unfinished?.undo !== undefined) return { kind: "none", reason: "person", finding };
  return { kind: unfinished?.restore === undefined ? "recover" : "restore", finding, mayLoseData: true, unless: [] };
}

/** A member that is started or rebuilt would meet the other cause again. A renewal does neither. */
function holdsBack({ finding }: NoRepair, repair: Repair): boolean {
  if (repair.kind === "renew") return false;
  if (finding === undefined || !isOutage(finding) || finding.certainty === "possible") return false;
  if (finding.members.length === 0) return finding.impact === "down";
  return finding.members.some((name) => repair.finding.members.includes(name));
}

/** A finding whose first step is one of these has nothing for a person to do first. */
const leftToTriage: readonly Remedy["kind"][] = [
  "start",
  "replace-member",
  "set-data-aside",
  "add-member",
  "promote-member",
  "remove-member",
  "recover",
  "restore",
];

/** @returns undefined for a finding whose members have their turn later */
function choiceFor(finding: Finding, evidence: ClusterEvidence): Repair | NoRepair | undefined {
  const none = (reason: NoRepair["reason"]): NoRepair => ({ kind: "none", reason, finding });
  const hasFile = evidence.access.kind === "cluster-file";
  const remedies = finding.remedies
    .filter(({ access }) => access === undefined || (access === "with-file") === hasFile)
    .filter(({ kind }) => kind !== "stop");
  const at = remedies.findIndex((remedy) => remedy.if === undefined);
  const [first, ...later] = at < 0 ? remedies.filter(({ kind }) => kind !== "by-hand") : remedies.slice(at);
  const isTriaged = first !== undefined && leftToTriage.includes(first.kind);
  const action = isTriaged ? triagedAction(finding, first, evidence) : first && actionOf(first, later, evidence);
  if (action === undefined && !isTriaged) return none(waitsForHosts(finding, evidence) ? "no-hosts" : "person");
  if (platformOf(evidence).repairsItself === true) return none("owner");
  const lacksHosts = (action === undefined || needsHosts(action)) && !hasRepairs(evidence.access);
  if (evidence.access.kind === "files" || lacksHosts || waitsForHosts(finding, evidence)) return none("no-hosts");
  if (action === undefined) return undefined;
  // The job would take an older backup, from the locations of this run.
  if (action.kind === "restore" && evidence.lastBackup?.isElsewhere === true) return none("person");
  const mayLoseData = mayLose(action, evidence);
  if (at < 0 || !isWarranted(action, finding, evidence, mayLoseData)) return none("not-certain");
  const unless = remedies.slice(0, at).flatMap((remedy) => remedy.if ?? []);
  // Without "otherwise", those are steps that come first.
  if (unless.length > 0 && first?.otherwise !== true) return none("person");
  return { ...action, finding, mayLoseData, unless: [...new Set(unless)] };
}

export const needsHosts = ({ kind }: RepairAction): boolean => !["recover-space", "shrink", "remove"].includes(kind);

function waitsForHosts(finding: Finding, evidence: ClusterEvidence): boolean {
  const choice = evidence.access.canRepair === true ? triageOf(evidence) : undefined;
  return choice?.kind === "ask" && finding.members.some((name) => choice.members.includes(name));
}

/** @returns the triage's choice, if that concerns the members of the finding */
function triagedAction({ members }: Finding, advised: Remedy, evidence: ClusterEvidence): RepairAction | undefined {
  const choice = triageOf(evidence);
  // The job reads what is left to be read.
  if (choice.kind === "recover" || choice.kind === "read") return { kind: "recover" };
  // The same job goes on after the start, to members that need more than that.
  if (choice.kind === "start" && advised.kind === "recover") return { kind: "recover" };
  // A cluster that is half built has nothing to restore, and only `up` finishes it.
  if (choice.kind === "restore")
    return advised.kind === "start" && !hasServed(evidence) ? undefined : { kind: "restore" };
  if (choice.kind === "nothing" || choice.kind === "wait" || choice.kind === "ask") return undefined;
  // A cluster file decides who the members are, and `up` applies it.
  if (choice.kind === "remove" && evidence.access.kind === "cluster-file") return undefined;
  const own = choice.members.filter((name) => members.includes(name));
  if (choice.kind !== "rebuild") return own.length === 0 ? undefined : { kind: choice.kind, members: own };
  const [member = ""] = choice.members;
  if (!own.includes(member)) return undefined;
  const { state, seat } = wreckIn(evidence).members.find(({ name }) => name === member) ?? {};
  if (state === "serving" && seat === "learner") return { kind: "promote", member };
  return { kind: "rebuild", member, job: jobFor(member, evidence) };
}

/** The repairs that leave the members and their data as they are. */
function actionOf(remedy: Remedy, later: readonly Remedy[], evidence: ClusterEvidence): RepairAction | undefined {
  switch (remedy.kind) {
    case "own-data":
      return canOwnData(memberNamed(evidence, remedy.member)) ? { kind: "own-data", member: remedy.member } : undefined;
    case "renew-certificates":
      return canRenew(evidence) ? { kind: "renew", members: remedy.members } : undefined;
    case "recover-space":
      return { kind: "recover-space", keepsHistory: false };
    case "disarm-alarms":
      return raisersOf(evidence, "CORRUPT").length > 0 ? undefined : { kind: "recover-space", keepsHistory: true };
    case "compact":
    case "defragment":
      return shrinking([remedy, ...later]);
    default:
      return undefined;
  }
}

/** Its engine names etcd's user, and its helper has not found the directory empty. */
function canOwnData(member: MemberEvidence): boolean {
  const content = member.data?.content;
  const isUserKnown = member.origin?.isFromRuntime === true && userIdOf(member) !== undefined;
  return isUserKnown && (content === "unreadable" || content === "member");
}

const canRenew = (evidence: ClusterEvidence): boolean =>
  evidence.access.issuer?.canIssue === true && !keeps(platformOf(evidence), "certificates");

function shrinking([first, second]: readonly Remedy[]): RepairAction {
  const defragment = [first, second].find((remedy) => remedy?.kind === "defragment");
  return {
    kind: "shrink",
    keep: first?.kind === "compact" ? first.keep : undefined,
    defragments: defragment !== undefined,
    needsDowntime: defragment?.acceptsDowntime === true,
  };
}

function mayLose(action: RepairAction, evidence: ClusterEvidence): boolean {
  if (action.kind === "rebuild") return mayHaveOwnWrites(action.member, evidence);
  return action.kind === "recover" || action.kind === "restore";
}

/** The cause is certain, or the action is safe under every cause that fits. */
function isWarranted(
  action: RepairAction,
  { certainty }: Finding,
  evidence: ClusterEvidence,
  mayLoseData: boolean,
): boolean {
  if (certainty === "certain") return true;
  switch (action.kind) {
    // The job reads every member's files, and acts on what it finds there.
    case "start":
    case "own-data":
    case "promote":
    case "remove":
    case "recover":
      return certainty === "likely";
    // The job renews only what is due.
    case "renew":
      return true;
    case "rebuild":
      return certainty === "likely" && (action.job === "recover" || !mayLoseData);
    // A cluster that has begun again and has keys may be meant to stay.
    case "restore":
      return certainty === "likely" && evidence.members.every((member) => !isLed(member) || isEmpty(member));
    // The alarm is a fact, whatever has filled the database.
    case "recover-space":
      return raisersOf(evidence, "NOSPACE").length > 0;
    case "shrink":
      return action.keep === undefined;
  }
}
