/** The triage's choice as advice, for an operator who has quorate's repairs. Judges call it, and choose none. Pure. */
import { failureCodes } from "../../../adapters/etcd/cluster.ts";
import { byHand, command, namesText, onlyIf, quorate, withBlank } from "../../../base/errors/advice.ts";
import type { Remedy, RemedyOf } from "../../../base/errors/remedy.ts";
import { isSuccessorOf } from "../../../cluster-file/replaced-member.ts";
import { hasRepairs } from "../evidence/access.ts";
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import { lastingEnd } from "../judges/ending/runs.ts";
import { hasNothingLeft } from "../judges/ending/salvage.ts";
import { eventsOf } from "../judges/log-events.ts";
import { installedOf } from "../judges/of-observed.ts";
import { placeOf, rosterOf } from "../judges/peers/roster.ts";
import { memberListIn } from "./list-in-evidence.ts";
import { isQuorumSupposed, triageOf, wreckIn } from "./wreck-in-evidence.ts";

const withoutQuorum: Remedy = onlyIf("they have no quorum", { kind: "recover" });

/** What gives the members sound data again. `recover` takes one trouble after the other, so it fits wherever several are. */
export function advisedRepair(evidence: ClusterEvidence): Remedy[] {
  const choice = triageOf(evidence);
  const [member = "", another] = choice.kind === "rebuild" ? choice.members : [];
  if (choice.kind === "rebuild" && another === undefined && jobFor(member, evidence) === "rebuild")
    return [{ kind: "replace-member", member }, ...(isQuorumSupposed(evidence) ? [withoutQuorum] : [])];
  if (choice.kind === "restore") return [{ kind: "restore" }, ...fromRemains(evidence)];
  if (choice.kind === "ask" && choice.question === "hosts") return askAboutHosts(choice.members, evidence);
  const mayHaveNoCopy =
    choice.kind === "read" && wreckIn(evidence).members.every(({ state }) => state === "damaged" || state === "empty");
  if (mayHaveNoCopy)
    return [{ kind: "recover" }, onlyIf("that finds no usable data", byHand`run ${quorate("restore")}`)];
  return [{ kind: "recover", ...(choice.kind === "remove" && { gone: choice.members }) }];
}

/** The repair of members that were found, which is advised once the operator says that hosts are gone. */
export function adviceIfGone(evidence: ClusterEvidence): RemedyOf<"recover" | "restore"> | undefined {
  const isAsked =
    evidence.access.canRepair === true && evidence.unfinished === undefined && triageOf(evidence).kind === "ask";
  return (isAsked ? advisedRepair(evidence) : [])
    .filter((remedy) => remedy.kind === "recover" || remedy.kind === "restore")
    .find(({ gone }) => gone !== undefined);
}

/**
 * Whether the choice of the repair needs files that the examination has not read. That includes the choice in case that
 * hosts are gone, where only those files could make it a recovery and not a restore.
 */
export function dependsOnUnreadFiles(evidence: ClusterEvidence): boolean {
  const choice = triageOf(evidence);
  if (choice.kind !== "ask" || choice.question !== "hosts") return choice.kind === "read";
  const { hasQuorum, bestCopy, members } = wreckIn(evidence);
  return !hasQuorum && bestCopy === undefined && members.some(({ isUnread }) => isUnread === true);
}

/** `rebuild` replaces data that is wrong. `recover` also takes a member that is emptied, removed or a learner. */
export function jobFor(name: string, evidence: ClusterEvidence): "rebuild" | "recover" {
  const { state, seat } = wreckIn(evidence).members.find((member) => member.name === name) ?? {};
  const seen = evidence.members.find((member) => member.name === name) ?? { name };
  const { clusterId, api } = seen;
  if (installedOf(seen)?.lacksLog === true && lastingEnd(seen) === undefined) return "recover";
  if (wreckIn(evidence).members.some((other) => other.state === "stopped" || other.state === "unread"))
    return "recover";
  const isOfThisCluster = clusterId === memberListIn(evidence)?.clusterId && api?.state !== "serving";
  return seat === "voter" && (state === "damaged" || (state === "other-history" && !isOfThisCluster))
    ? "rebuild"
    : "recover";
}

/** Keys may be left on the sound pages of a damaged database. */
export const hasRemains = ({ members }: ClusterEvidence): boolean =>
  members.some((member) => member.data?.files?.damage?.part === "database" && !hasNothingLeft(member));

function fromRemains(evidence: ClusterEvidence): Remedy[] {
  if (!hasRemains(evidence)) return [];
  return [onlyIf("there is no backup", byHand`${quorate("recover")} tries to save keys from the damaged databases`)];
}

/** A peer URL without a dot names a container of the same engine, so no other host has these members. */
function areInEngine(names: readonly string[], evidence: ClusterEvidence): boolean {
  const hosts = rosterOf(evidence).flatMap(({ name, url }) => (names.includes(name) ? (placeOf(url)?.host ?? []) : []));
  const isOfEngine = evidence.members.some(({ origin }) => origin?.isFromRuntime && origin.task === undefined);
  return isOfEngine && hosts.every((host) => !/[.:]/.test(host));
}

/** Its etcd has answered, so its host is not gone. */
const isAlive = ({ api, compared }: MemberEvidence): boolean =>
  api?.state === "serving" || compared?.hasOwnCluster === true || api?.code === failureCodes.loginStalled;

/** Only the operator knows how these hosts are reached, or that they will not return. */
function askAboutHosts(names: readonly string[], evidence: ClusterEvidence): Remedy[] {
  const { hasQuorum, bestCopy, members } = wreckIn(evidence);
  const canGoOn = hasQuorum || bestCopy !== undefined || members.some(({ isUnread }) => isUnread === true);
  const without: Remedy[] = [{ kind: canGoOn ? "recover" : "restore", gone: names }];
  const isSucceeded = (name: string): boolean => members.some((member) => isSuccessorOf(member.name, name));
  if (names.every(isSucceeded)) return without;
  const asked = evidence.members.filter(({ name }) => names.includes(name));
  const ifGone = (asked.some(isAlive) ? [] : without).map((remedy) =>
    onlyIf(`${names.length === 1 ? "it is" : "they are"} gone for good`, remedy),
  );
  const couldBeNamed =
    evidence.access.kind !== "cluster-file" && evidence.statefulSet === undefined && !areInEngine(names, evidence);
  if (!couldBeNamed || (asked.length > 0 && asked.every(({ host }) => host !== undefined)))
    return [byHand`bring ${hostsOf(names)} back`, ...ifGone];
  const isInSwarm = evidence.members.some(({ origin }) => origin?.task !== undefined);
  return [isInSwarm ? nameEveryNode(names) : nameEveryHost(names), ...ifGone];
}

function nameEveryNode(unreached: readonly string[]): Remedy {
  const everyNode = withBlank(command("quorate", "doctor", "--container", "HOST/NAME"));
  return byHand`if Swarm has a task of ${namesText(unreached)}, run ${everyNode} with --container for every node; otherwise scale its service to 1`;
}

const hostsOf = (names: readonly string[]): string =>
  `the ${names.length === 1 ? "host" : "hosts"} of ${namesText(names)}`;

export function nameEveryHost(unreached: readonly string[]): Remedy {
  const everyHost = withBlank(command("quorate", "doctor", "--ssh", "HOST"));
  return byHand`run ${everyHost} with --ssh for every host, so that quorate also reaches ${hostsOf(unreached)}`;
}

/** A judge knows only its own member. A start does not help one that the triage gives other data, or cannot reach. */
export function withTriage(remedies: readonly Remedy[], evidence: ClusterEvidence): readonly Remedy[] {
  const [first, ...later] = remedies;
  if (first?.kind === "raise-memory") {
    const then = withTriage(later, evidence);
    return then === later ? remedies : [first, ...then];
  }
  if (first?.kind !== "start" || !hasRepairs(evidence.access)) return remedies;
  const choice = triageOf(evidence);
  const areNamed = "members" in choice && first.members.some((name) => choice.members.includes(name));
  const isOfFound = evidence.access.kind !== "cluster-file";
  const isUseless =
    ["recover", "restore", "read"].includes(choice.kind) ||
    (areNamed && (choice.kind === "rebuild" || (choice.kind === "ask" && isOfFound)));
  if (!isUseless || !hasServed(evidence)) return remedies;
  // Where it is unknown whether the member runs, the judge's steps for one that does are still needed.
  return [...advisedRepair(evidence), ...(first.if === undefined ? [] : later)];
}

/** A cluster that has never served has lost nothing. */
export function hasServed(evidence: ClusterEvidence): boolean {
  const { lastBackup, members } = evidence;
  const hasLeftTraces = (member: MemberEvidence): boolean =>
    eventsOf(member, "ready").length > 0 ||
    installedOf(member)?.isMarked === true ||
    member.api?.state === "serving" ||
    member.compared?.hasOwnCluster === true ||
    (member.data?.files?.hasKeys ?? member.data?.files?.damage?.part === "database");
  return lastBackup !== undefined || members.some(hasLeftTraces);
}
