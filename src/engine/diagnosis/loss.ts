/** Puts into words what a remedy gives up, by the verdict on the copies. Pure. */
import { count } from "../../base/errors/count.ts";
import { byHand, command, namesText, onlyIf } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { Copy } from "../copies/copy.ts";
import { judgeCopies } from "../copies/judge-copies.ts";
import { copyOf } from "./copies-in.ts";
import { hasRepairs } from "./evidence/access.ts";
import type { ClusterEvidence, MemberEvidence } from "./evidence/cluster-evidence.ts";
import type { Found } from "./finding.ts";
import { ledMembers } from "./judges/ending/others.ts";
import { rosterOf, type Peer } from "./judges/peers/roster.ts";
import { isEmpty, isRebuiltFromWal, revisionOf, wasForced } from "./judges/copies.ts";
import { dataDirOf } from "./site-of.ts";

export interface Loss {
  /** A clause, such as "nothing: m3 has no data". */
  readonly text: string;
  /** The member that is known to have writes which the remedy does not keep. */
  readonly richer?: MemberEvidence;
}

/** A remedy that is known to lose writes waits for a person, who is first told how to save them. */
export function withLoss<Some extends Found>(found: Some, evidence: ClusterEvidence): Some {
  const losses = found.remedies.flatMap((remedy) => {
    const loss = lossOf(remedy, evidence);
    return loss === undefined ? [] : [{ remedy, ...loss }];
  });
  const [first] = losses;
  if (first === undefined || found.loses !== undefined) return found;
  const texts = losses.map(({ remedy, text }) =>
    remedy.if === first.remedy.if ? text : `${remedy.if === undefined ? "otherwise" : `if ${remedy.if},`} ${text}`,
  );
  const loses = [...new Set(texts)].join("; ");
  // quorate's own repairs compare and ask by themselves.
  if (first.richer === undefined || hasRepairs(evidence.access)) return { ...found, loses };
  const condition = notNeeded(first.richer.name);
  const waiting = (remedy: Remedy): Remedy =>
    remedy.if === first.remedy.if && (remedy.kind !== "by-hand" || remedy.if !== undefined)
      ? onlyIf(remedy.if === undefined ? condition : `${remedy.if}, and ${condition}`, remedy)
      : remedy;
  return { ...found, loses, remedies: [saveKeys(first.richer), ...found.remedies.map(waiting)] };
}

export const notNeeded = (name: string): string => `the writes that only ${name} has are not needed`;

export function saveKeys(member: MemberEvidence): Remedy {
  const { name, api } = member;
  const directory = dataDirOf(member);
  const out = ["--out", `keys-of-${name.replaceAll(/[^\w.-]/g, "_")}.jsonl`];
  if (directory === undefined) {
    const url = api?.url ?? "its client URL";
    return byHand`save the keys of ${name} with quorate export keys, from ${url} alone`;
  }
  const save = command("quorate", "export", "keys", "--snapshot", directory, "--skip-hash-check", ...out);
  return byHand`on the host of ${name}, save its keys with ${save}`;
}

function lossOf(remedy: Remedy, evidence: ClusterEvidence): Loss | undefined {
  switch (remedy.kind) {
    case "replace-member":
    case "set-data-aside":
    case "add-member":
      return lossOfMember(memberNamed(evidence, remedy.member), evidence);
    case "recover":
      return ofRecovery(remedy.survivor, evidence);
    case "restore":
      return ofRestore(remedy.snapshot, evidence);
    case "start":
      return ofStart(remedy.members, evidence);
    case "compact":
    case "recover-space":
      return { text: "old revisions, but no key; a client that watches from an old revision must list its keys again" };
    default:
      return undefined;
  }
}

export const memberNamed = ({ members }: ClusterEvidence, name: string): MemberEvidence =>
  members.find((member) => member.name === name) ?? { name };

/** A lower revision is then no proof of a part of the same writes. */
const haveDiverged = ({ members }: ClusterEvidence): boolean =>
  members.some((member) => wasForced(member) || member.compared?.differingRevision !== undefined);

/** It is known to have writes that the others lack, or its history is separate from theirs. */
export function mayHaveOwnWrites(name: string, evidence: ClusterEvidence): boolean {
  const member = memberNamed(evidence, name);
  return !isEmpty(member) && (lossOfMember(member, evidence).richer !== undefined || haveDiverged(evidence));
}

/** When its data is replaced by that of the members that have a leader. @param name as the cluster lists it */
export function lossOfMember(member: MemberEvidence, evidence: ClusterEvidence, name = member.name): Loss {
  const { clusterId } = member;
  if (isEmpty(member) && member.data === undefined && revisionOf(member) === undefined)
    return { text: `nothing: ${name} has no log, and a database that it may still have is only set aside` };
  if (isEmpty(member)) return { text: `nothing: ${name} has no keys` };
  const own = revisionOf(member);
  const others = ledMembers(evidence, member);
  const theirs = Math.max(0, ...others.map((other) => revisionOf(other)?.revision ?? 0));
  if (others.length === 0)
    return { text: `not known: the data of ${name} was not compared with that of the others, so it is only set aside` };
  const isOfOtherCluster = clusterId !== undefined && others.some((other) => other.clusterId !== clusterId);
  const elsewhere = `the writes to the other cluster on ${name}`;
  if (own === undefined && isOfOtherCluster) return { text: elsewhere };
  if (own === undefined && member.data?.files?.damage !== undefined && !haveDiverged(evidence))
    return {
      text: `no acknowledged write, unless the other members were restored from a backup; the damaged data of ${name} is set aside`,
    };
  if (own === undefined)
    return {
      text: `not known: the revision of ${name} could not be read. Unless the others were restored from a backup, they have every acknowledged write`,
    };
  const revisions = `${name} is at revision ${own.revision}, and the others are at ${theirs}`;
  const given = copyOf(member, evidence);
  // The remedy keeps their data, even where it differs among them.
  const kept = others.map((other) => ({ ...copyOf(other, evidence), damage: undefined }));
  const verdict = judgeCopies<Copy>([given, ...kept]).replacing(given);
  if (isOfOtherCluster && verdict?.loss !== "nothing")
    return { text: `${elsewhere}, which is at revision ${own.revision}`, richer: member };
  if (verdict?.revisions !== undefined)
    return { text: `the writes that only ${name} has: ${revisions}`, richer: member };
  if (haveDiverged(evidence)) return { text: `not known: ${revisions}, but their histories are separate` };
  if (verdict?.loss === "nothing") return { text: `no write that the others have acknowledged: ${revisions}` };
  if (hasRepairs(evidence.access)) return { text: `not known yet: the repair ${comparesFirst}` };
  if (verdict?.doubt === "differs")
    return { text: `not known: the values that only ${name} has may be the right ones` };
  return { text: `not known: ${revisions}, but the WAL of ${name} was not compared with theirs` };
}

const comparesFirst = "compares the members' data, and asks before it gives up a write";

function ofRecovery(survivor: string | undefined, evidence: ClusterEvidence): Loss {
  if (hasRepairs(evidence.access)) return { text: `not known yet: recover ${comparesFirst}` };
  const voters = rosterOf(evidence).filter(({ isLearner }) => !isLearner);
  const hasStarted = ({ id }: Peer): boolean => evidence.listed?.find((one) => one.id === id)?.clientUrls.length !== 0;
  const others = voters.filter((voter) => voter.name !== survivor && hasStarted(voter));
  if (survivor === undefined) return { text: "not known: the writes that the chosen member lacks" };
  const chosen = copyOf(memberNamed(evidence, survivor), evidence);
  const kept = chosen.store?.revision;
  const holders = others.filter(({ seen }) => !isEmpty(seen));
  const copies = holders.map(({ name, seen }) => ({ ...copyOf(seen, evidence), name }));
  const { setAside } = judgeCopies([chosen, ...copies]).continuing(chosen, [], false);
  const ahead = setAside.find(({ revisions }) => kept !== undefined && revisions !== undefined);
  const newer = holders.find(({ name }) => name === ahead?.name);
  if (newer !== undefined) {
    const revisions = `${newer.name} is at revision ${ahead?.revisions?.[1]}, and ${survivor} at ${kept}`;
    return { text: `the writes that only ${newer.name} has: ${revisions}`, richer: newer.seen };
  }
  const unread = setAside.filter(({ loss }) => loss !== "nothing");
  if (kept !== undefined && copies.every(({ store }) => store !== undefined) && haveDiverged(evidence))
    return { text: `not known: ${survivor} has the highest revision, but the members' histories are separate` };
  if (kept !== undefined && unread.length === 0)
    return { text: `nothing: no member is beyond the revision of ${survivor}, ${kept}` };
  const names = unread.length === 0 ? "the others" : namesText(unread.map(({ name }) => name));
  return {
    text: `not known: the writes that ${survivor} lacks, since its data was not compared with that of ${names}`,
  };
}

/** A member without a database is started to make one from its WAL. */
function ofStart([name = ""]: readonly string[], evidence: ClusterEvidence): Loss | undefined {
  const member = memberNamed(evidence, name);
  const files = member.data?.files;
  if (files === undefined || !isRebuiltFromWal(files) || files.hasEveryWrite) return undefined;
  const chosen = copyOf(member, evidence);
  const { named } = judgeCopies([chosen]).continuing(chosen, [], true).loss;
  const after = `after entry ${files.lastIndex}, where the WAL of ${name} breaks off`;
  if (named === undefined) return { text: `not known: the writes ${after}` };
  return { text: `the writes ${after}: a snapshot's name shows that there were at least ${named} entries` };
}

function ofRestore(snapshot: string | undefined, { members }: ClusterEvidence): Loss {
  if (snapshot === undefined) return { text: "every write since the backup" };
  const files = members.find((member) => dataDirOf(member)?.startsWith(snapshot))?.data?.files;
  if (files?.database === undefined) return { text: "every write since that copy" };
  const { revision, appliedIndex } = files.database;
  const later = files.commitIndex - appliedIndex;
  if (later > 0) return { text: `up to ${count(later, "write")} after revision ${revision}, which only the log has` };
  return { text: `not known: the writes after revision ${revision} that were only in the log, or on other members` };
}
