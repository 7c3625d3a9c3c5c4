import { count } from "../../../../base/errors/count.ts";
import { byHand, namesText, onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { Copy } from "../../../copies/copy.ts";
import { judgeCopies, losesWrites } from "../../../copies/judge-copies.ts";
import type { SetAside } from "../../../copies/set-aside.ts";
import { quorumOf } from "../../../observe/quorum.ts";
import { copyOf } from "../../copies-in.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { saveKeys } from "../../loss.ts";
import { platformOf } from "../../site-of.ts";
import { hasForceFlag, revisionOf, wasForced } from "../copies.ts";
import { ledMembers } from "../ending/others.ts";
import { isServing } from "../ending/runs.ts";
import { eventsOf, eventsOfLastRun } from "../log-events.ts";
import { rosterOf } from "../peers/roster.ts";

export const forcedNewCluster: Judge = {
  id: "forced-new-cluster",
  texts: ["--force-new-cluster", "forcing restart member", "rejected stream from remote peer because it was removed"],
  cause: "a member has --force-new-cluster among its flags, with which each of its starts removes all other members",
  remedy: "remove the flag; if it has split the cluster, compare the copies and keep the newer one",
  judge: (evidence) =>
    evidence.members
      .filter((member) => hasForceFlag(member) || eventsOfLastRun(member, "forced").length > 0)
      // k3s and RKE2 force a copy of the data at each start, to read their own keys.
      .filter(({ settings }) => settings?.["data-dir"]?.endsWith("/etcd-tmp") !== true)
      .map((member) => afterSplit(evidence, member) ?? beforeSplit(evidence, member)),
};

/** The cluster file refuses the flag, so quorate's own unit is rid of it when it is written anew. */
function removeFlag(evidence: ClusterEvidence, { name }: MemberEvidence): Remedy[] {
  const isOwnUnit = evidence.access.kind === "cluster-file" && !platformOf(evidence).keeps?.includes("settings");
  return isOwnUnit ? [] : [{ kind: "remove-flags", members: [name], flags: ["force-new-cluster"] }];
}

const signOf = (member: MemberEvidence): string =>
  wasForced(member) ? `log of ${member.name}: forcing restart member` : `${member.name} has --force-new-cluster`;

function beforeSplit(evidence: ClusterEvidence, member: MemberEvidence): Found {
  const { name } = member;
  const hasOthers = rosterOf(evidence).some(({ seen }) => seen !== member && isServing(seen));
  return {
    members: [name],
    symptom: `the next start of ${name} removes all other members`,
    impact: hasOthers ? "risk" : "note",
    breaksRestart: hasOthers,
    certainty: "certain",
    what: `${name} runs with --force-new-cluster, which is meant for one start only`,
    evidence: [signOf(member)],
    remedies: [...removeFlag(evidence, member), { kind: "restart", members: [name] }],
  };
}

function afterSplit(evidence: ClusterEvidence, member: MemberEvidence): Found | undefined {
  const others = evidence.members.filter((other) => other !== member);
  const removed = others.filter((other) => isThrownOut(evidence, other, member));
  const majority = isServing(member) ? [] : ledMembers(evidence, member);
  const victims = majority.length > 0 ? majority : removed;
  if (victims.length === 0 || (majority.length > 0 && !wasForced(member))) return undefined;
  const names = namesText(victims.map(({ name }) => name));
  const revisions = [member, ...victims].flatMap((one) => {
    const reach = revisionOf(one);
    return reach === undefined ? [] : [`${one.name} ${reach.revision}`];
  });
  const consequences = ["member-removed", "data-inconsistent", "revisions-differ", "cluster-id-mismatch", "peer-down"];
  return {
    members: [member.name],
    symptom: `${member.name} is no longer in one cluster with ${names}`,
    impact: "member",
    certainty: wasForced(member) ? "certain" : "likely",
    what: `${member.name} has started with --force-new-cluster, and so has removed ${names} from its member list`,
    evidence: [signOf(member), ...(revisions.length > 1 ? [`revisions: ${revisions.join(", ")}`] : [])],
    ...mending(evidence, member, victims, majority.length > 0),
    explains: [...consequences, "stopped-by-signal", "not-running", "stopped-on-request", "process-failed"].map(
      (id) => ({ id }),
    ),
  };
}

/** It still counts the forced member as a voter, and that one has told it to go. */
function isThrownOut({ listed }: ClusterEvidence, other: MemberEvidence, forced: MemberEvidence): boolean {
  if (isServing(other) && listed?.some(({ id }) => id === other.id)) return false;
  if (eventsOfLastRun(other, "member-removed").length > 0) return true;
  const isAlone = listed?.length === 1 && listed[0]?.id === forced.id;
  return isAlone && other.id !== undefined && other.id !== forced.id && other.clusterId === forced.clusterId;
}

function mending(
  evidence: ClusterEvidence,
  member: MemberEvidence,
  victims: readonly MemberEvidence[],
  doTheyServe: boolean,
): Pick<Found, "remedies" | "loses"> {
  const { name } = member;
  const flag = removeFlag(evidence, member);
  if (evidence.access.kind === "cluster-file") return { remedies: [...flag, { kind: "recover" }] };
  if (doTheyServe) return { remedies: [...flag, { kind: "replace-member", member: name }] };
  const names = victims.map((victim) => victim.name);
  const keepThem: Remedy[] = [
    { kind: "stop", members: [name] },
    { kind: "start", members: names },
    byHand`run doctor again, which then shows how ${name} joins them`,
  ];
  const keepIt = names.flatMap((victim): Remedy[] => [
    { kind: "stop", members: [victim] },
    { kind: "set-data-aside", member: victim },
    { kind: "add-member", member: victim },
  ]);
  const { best, ofForced, ofOthers } = judgeSplit(evidence, member, victims);
  const voters = Math.max(victims.length + 1, ...victims.map(({ data }) => data?.files?.voters.length ?? 0));
  const canServe = victims.length >= quorumOf(voters);
  if (!losesWrites(ofForced) && canServe)
    return { remedies: [...flag, ...keepThem], loses: `nothing: ${name} has taken no write since it was forced` };
  if (!losesWrites(ofOthers))
    return { remedies: [...flag, ...keepIt], loses: `nothing: ${name} has all that ${namesText(names)} have` };
  const [after, last] = ofOthers.find((one) => one.name === best)?.revisions ?? [];
  const onlyTheirs =
    after === undefined || last === undefined || ofOthers.some(({ loss }) => loss === "unknown")
      ? `any write that only ${namesText(names)} have, which is not known`
      : `up to ${count(last - after, "write")} that only ${namesText(names)} have`;
  const richest = victims.find((victim) => victim.name === best) ?? victims[0] ?? member;
  const keepingThem = canServe ? keepThem : [{ kind: "recover", survivor: richest.name } as const];
  return {
    remedies: [
      ...flag,
      saveKeys(member),
      saveKeys(richest),
      byHand`compare the two, and choose`,
      ...keepingThem.map((remedy) => onlyIf(`the data of ${namesText(names)} is to be kept`, remedy)),
      ...keepIt.map((remedy) => onlyIf(`the data of ${name} is to be kept`, remedy)),
    ],
    loses: `either the writes that ${name} has taken since it was forced, or ${onlyTheirs}`,
  };
}

interface Split {
  /** The most advanced of the others. */
  readonly best: string | undefined;
  /** What each side loses when the other one is kept. */
  readonly ofForced: readonly SetAside[];
  readonly ofOthers: readonly SetAside[];
}

function judgeSplit(evidence: ClusterEvidence, member: MemberEvidence, victims: readonly MemberEvidence[]): Split {
  const forced = copyOf(member, evidence);
  const others = victims.map((victim) => copyOf(victim, evidence));
  const [best] = judgeCopies(others).ranking;
  const atSplit = revisionAtForcedStart(member);
  const lostBeside = (kept: Copy, given: readonly Copy[]): readonly SetAside[] => {
    // The others may never have got all that the forced member had then.
    const reached = kept === forced ? Infinity : Number(kept.store?.revision ?? 1n);
    const leftAt = atSplit === undefined ? undefined : BigInt(Math.min(atSplit, reached));
    const parted = given.map((one): Copy => ({
      ...one,
      leftAt,
      damage: one.damage ?? { kind: "removed", detail: "" },
    }));
    return judgeCopies([kept, ...parted]).continuing(kept, [], true).setAside;
  };
  return {
    best: best?.name,
    ofForced: lostBeside(best ?? { name: "", id: undefined }, [forced]),
    ofOthers: lostBeside(forced, others),
  };
}

/** Only the first of several forced starts has split the cluster. */
function revisionAtForcedStart(member: MemberEvidence): number | undefined {
  const lastOrdinary = eventsOf(member, "ready").findLast(
    ({ run }) => !eventsOf(member, "forced").some((one) => one.run === run),
  );
  const forced = eventsOf(member, "forced").find(({ run }) => run > (lastOrdinary?.run ?? Infinity));
  const opened = eventsOf(member, "opened").find(({ run }) => run === forced?.run);
  return opened === undefined ? undefined : Number(opened.fields["revision"]);
}
