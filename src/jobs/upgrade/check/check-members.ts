/** Copies each member's data, starts the new version on it, and judges the upgrade. One copy exists at a time. */
import { join } from "node:path";
import { byHand } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { inWorkFolder } from "../../../base/files/work-folder.ts";
import { newestKnownLine } from "../../../base/versions/known-versions.ts";
import { isExactVersion, minorsApart, oldestFirst } from "../../../base/versions/versions.ts";
import type { Program } from "../../../data/backup/throw-away.ts";
import { certificateFaults } from "../../../data/upgrade/certificate-rules.ts";
import { copyDatabaseAlone, copyMember, type MemberCopy } from "../../../data/upgrade/copy-member.ts";
import type { TrialOutcome } from "../../../data/upgrade/member-data.ts";
import type { SeenCertificates } from "../../../data/upgrade/member-tls.ts";
import { tryPeers, type Programs } from "../../../data/upgrade/try-peers.ts";
import { tryVersion } from "../../../data/upgrade/try-version.ts";
import { diagnose } from "../../../engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../../engine/diagnosis/evidence/cluster-evidence.ts";
import { raftMembers } from "../../../engine/recovery/raft-members.ts";
import type { Lack, SeenMember, UpgradeCheck } from "../../../engine/upgrade/check.ts";
import { judgeUpgrade } from "../../../engine/upgrade/judge-upgrade.ts";
import { flagsToTry, unknownFlags } from "../../../engine/upgrade/settings.ts";
import { targetAfter, versionOf } from "../../../engine/upgrade/target.ts";
import { needsPatchFirst } from "../../../engine/upgrade/versions.ts";
import { valuesOf, type AskedCluster } from "./ask-members.ts";
import { lackOf } from "./places.ts";
import { readTls } from "./read-tls.ts";
import type { Subject } from "./subject.ts";

export interface Checking {
  /** An exact version, or a minor version. Default: the next minor version. */
  readonly asked: string | undefined;
  readonly accepted: readonly string[];
  /** @throws QuorateError E_RELEASE_* */
  findProgram(version: string): Promise<Program>;
  /** doctor's evidence. It is absent where only files are checked. */
  readonly evidence?: ClusterEvidence | undefined;
  /** The versions that quorate's own upgrade could install; absent without a cluster file. */
  readonly findOffers?: (() => Promise<readonly string[]>) | undefined;
  onProgress(what: string): void;
  readonly signal: AbortSignal | undefined;
}

interface Target {
  readonly asked: string;
  readonly to: string;
  readonly program: Program | Lack;
  /** It is more than one minor version ahead. */
  readonly isTooFar: boolean;
}

/** @throws QuorateError E_USAGE, E_NOT_SERVING, E_RELEASE_DIGEST; the reason of an aborted signal */
export async function checkMembers(cluster: AskedCluster, checking: Checking): Promise<UpgradeCheck> {
  const { subjects, site, listed, silence, here, v2Access } = cluster;
  const [lowest] = oldestFirst(subjects.flatMap(({ seen }) => seen.version ?? []));
  // Where no member answers, only its data tells the version.
  let target = lowest === undefined ? undefined : await targetFrom(lowest, checking);
  const members: SeenMember[] = [];
  async function check(subject: Subject, folder: string): Promise<SeenMember> {
    checking.onProgress(`copying the data of ${subject.seen.name}`);
    const { copy, unread } = await copyOf(subject, join(folder, "data"));
    checking.signal?.throwIfAborted();
    const seen = { ...subject.seen, ...(copy && contentOf(copy)), unread };
    const version = versionOf(seen);
    if (copy === undefined || version === undefined) return seen;
    target ??= await targetFrom(version, checking);
    return { ...seen, trial: await trialOf(seen, copy, target, checking) };
  }
  for (const subject of subjects)
    members.push(target?.isTooFar === true ? subject.seen : await inWorkFolder((folder) => check(subject, folder)));
  if (target === undefined) throw nothingSeen(members);
  const { asked, to, program } = target;
  const { accepted, evidence, signal } = checking;
  const seen = { asked, to, program, listed, silence, here, members, accepted, v2Access };
  if (target.isTooFar) return judgeUpgrade(seen, site);
  const findPrograms = (): Promise<Programs | undefined> => programsOf(lowest, program, checking);
  const certificates = await checkCertificates(cluster, { to, findPrograms, signal });
  const diagnosis = listed && evidence && diagnose(atNextStart(evidence, members));
  const offered = needsPatchFirst(seen) ? await checking.findOffers?.() : undefined;
  return judgeUpgrade({ ...seen, certificates, diagnosis, offered }, site);
}

/** The files that define a member may have settings with which it does not run yet. */
const atNextStart = (evidence: ClusterEvidence, members: readonly SeenMember[]): ClusterEvidence => ({
  ...evidence,
  members: evidence.members.map((member) => {
    const written = members.find(({ id }) => id !== undefined && id === member.id)?.settings;
    return written === undefined ? member : { ...member, settings: { ...member.settings, ...valuesOf(written) } };
  }),
});

async function programsOf(
  running: string | undefined,
  next: Program | Lack,
  checking: Checking,
): Promise<Programs | undefined> {
  if ("why" in next) return undefined;
  checking.onProgress("trying the peer certificates");
  const old = running === undefined ? undefined : await checking.findProgram(running).catch(lackOfProgram);
  return { old: old === undefined || "why" in old || old.version === next.version ? undefined : old, next };
}

function nothingSeen(members: readonly SeenMember[]): QuorateError {
  const reasons = members.flatMap(({ name, unread }) => (unread === undefined ? [] : [`${name}: ${unread.why}`]));
  return new QuorateError("E_NOT_SERVING", "no member answers, and no data shows its version of etcd", {
    found: reasons.length === 0 ? undefined : reasons.join("; "),
  });
}

async function targetFrom(lowest: string, checking: Checking): Promise<Target> {
  const asked = targetAfter(lowest, checking.asked);
  const isTooFar = minorsApart(lowest, asked) > 1;
  // No trial is safe with a version whose flags are unknown.
  const isTried = !isTooFar && minorsApart(asked, newestKnownLine) >= 0;
  if (isTried) checking.onProgress(`looking for etcd ${asked}`);
  const program = isTried ? await checking.findProgram(asked).catch(lackOfProgram) : notTried;
  const newest = "version" in program ? program.version : `${asked}.999`;
  return { asked, to: isExactVersion(asked) ? asked : newest, program, isTooFar };
}

const notTried: Lack = { why: "it was not tried", remedies: [byHand`upgrade one member first, and watch it start`] };

function lackOfProgram(error: unknown): Lack {
  if (!(error instanceof QuorateError) || error.code === "E_RELEASE_DIGEST") throw error;
  return lackOf(error);
}

/** A user who may not take a snapshot may still read the files, and files that cannot be read leave the snapshot. */
async function copyOf({ seen, data, database }: Subject, to: string): Promise<{ copy?: MemberCopy; unread?: Lack }> {
  const ways: (() => Promise<MemberCopy>)[] = [];
  const open = data !== undefined && "files" in data ? data : undefined;
  if (open !== undefined && database !== undefined) ways.push(() => copyMember(open, database, to));
  if (open !== undefined) ways.push(() => copyMember(open, undefined, to));
  if (database !== undefined) ways.push(() => copyDatabaseAlone(database, seen.id, to));
  let unread = data !== undefined && "why" in data ? data : undefined;
  for (const way of ways) {
    try {
      const copy = await way();
      return copy.log === undefined && unread !== undefined ? { copy, unread } : { copy };
    } catch (error) {
      unread ??= lackOfCopy(error);
    }
  }
  return unread === undefined ? {} : { unread };
}

function lackOfCopy(error: unknown): Lack {
  if (error instanceof QuorateError) return lackOf(error);
  const isOfFiles = error instanceof RangeError || error instanceof SyntaxError;
  if (!isOfFiles && !(error instanceof Error && "syscall" in error)) throw error;
  return {
    why: error.message,
    remedies: [byHand`check that its files are complete, and that this user may read them`],
  };
}

function contentOf({ database, log, raft, last }: MemberCopy): Pick<SeenMember, "database" | "log" | "raftMembers"> {
  return { database, log, raftMembers: raft && raftMembers(raft.snapshot, raft.log, database.members, last) };
}

async function trialOf(
  { name, settings }: SeenMember,
  copy: MemberCopy,
  { program, to }: Target,
  checking: Checking,
): Promise<TrialOutcome | undefined> {
  if ("why" in program) return undefined;
  const unknown = unknownFlags(settings, to);
  if (unknown.length > 0)
    return {
      kind: "left-out",
      reason: `${unknown.join(", ")} may name a path or a listener that cannot be redirected`,
    };
  checking.onProgress(`starting etcd ${program.version} on the copy of ${name}`);
  return tryVersion(program, copy, flagsToTry(settings, program.version), checking.signal);
}

interface Trying {
  readonly to: string;
  /** It is called only if there is something to try. @returns undefined without a program of the new version */
  findPrograms(): Promise<Programs | undefined>;
  readonly signal: AbortSignal | undefined;
}

/**
 * Whether the new version accepts the members' certificates: by rules, and between real peers where that is possible.
 * @throws the reason of an aborted signal
 */
async function checkCertificates(
  { subjects, listed, clientCertificate }: AskedCluster,
  trying: Trying,
): Promise<SeenCertificates> {
  const sources = subjects.flatMap(({ seen: { name, id }, tls }) =>
    tls === undefined
      ? []
      : { name, tls, peerUrl: listed?.find((entry) => entry.id === id)?.peerUrls.find((url) => URL.canParse(url)) },
  );
  const isAlone = sources.length === 1;
  const members = await Promise.all(
    sources.map(({ name, peerUrl, tls }) => readTls(name, peerUrl, isAlone ? { ...tls, withKeys: false } : tls)),
  );
  const peers = members.filter(({ peerUrl, files }) => peerUrl !== undefined && "peer-cert-file" in files);
  const canTry = peers.length > 1 && sources.every(({ tls }) => tls.withKeys);
  const programs = canTry ? await trying.findPrograms() : undefined;
  return {
    faults: certificateFaults(members, trying.to, Date.now(), clientCertificate),
    unread: members
      .filter(({ unread }) => unread.length > 0)
      .map(({ name, unread }) => ({ member: name, paths: unread })),
    peerTrial: programs && (await tryPeers(peers, programs, trying.signal)),
  };
}
