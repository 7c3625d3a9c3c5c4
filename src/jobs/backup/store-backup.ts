/** Chooses the source of a backup, and starts again from another member when it fails or turns out to be unfit. */
import type { Vault } from "../../adapters/vault/vault.ts";
import type { Backup } from "../../data/backup/backup.ts";
import { collectContext } from "../../data/backup/context.ts";
import type { ControlPlaneReading } from "../../data/backup/control-plane-part.ts";
import { storeAttempt, type Destination } from "../../data/backup/destination.ts";
import { stopIfAborted } from "../../data/backup/failure.ts";
import type { Transfer } from "../../data/backup/fetch.ts";
import { canHash, currentHash, fingerprintAt } from "../../data/backup/fingerprint.ts";
import { majorityAmong, type Majority } from "../../data/backup/majority.ts";
import type { Manifest } from "../../data/backup/manifest.ts";
import { neededToken } from "../../data/backup/needed-token.ts";
import { demandSameCluster } from "../../data/backup/owner.ts";
import { askMembers, NoSoundSource, type Answers, type PassedOver, type Source } from "../../data/backup/source.ts";
import {
  demandNotLone,
  nameInManifest,
  OnlyLoneMember,
  possibleSources,
  unseenBy,
} from "../../data/backup/source-identity.ts";
import { readV2Part } from "../../data/backup/v2-part.ts";
import { writeBackup, type NewBackup } from "../../data/backup/write-backup.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { EtcdError } from "../../adapters/etcd/cluster.ts";
import { awaitedLater } from "../../base/files/write-stream.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { readRecovery, removedBy } from "../../engine/observe/recovery-record.ts";
import { lineageOfBackup, type Records } from "./backup-lineage.ts";
import { compareSources, hasMajorityReached, type Agreement } from "./compare-sources.ts";
import { historiesAmong, lastResorts } from "./choose-copy.ts";

export interface BackupJob {
  readonly connection: Connection;
  readonly world: Pick<ConnectionWorld, "cluster" | "authority" | "clock" | "openNode"> & Records;
  readonly destination: Destination;
  readonly caKeys: object | undefined;
  readonly shared?: string | undefined;
  /** As in `ContextRequest`. */
  readonly clusterFile?: string | undefined;
  readonly transfer: Transfer;
  readonly extra: boolean;
  /** As in `TakeOptions`. */
  readonly allowLone?: boolean | undefined;
  readonly acceptBreak?: boolean | undefined;
  readonly makeRoom?: ((reachable: readonly Vault[]) => Promise<void>) | undefined;
}

export interface Stored {
  readonly backup: Backup;
  readonly passedOver: readonly PassedOver[];
  /** Without a cluster file: the voters that no endpoint has led to. */
  readonly unseen?: readonly string[] | undefined;
}

/** What the attempts for one backup have found out. */
interface Findings {
  /** The source of the present attempt. */
  source?: string | undefined;
  /** The sources of the attempts that have failed. */
  readonly failed: Set<string | undefined>;
  /** By name: members that are not shown to have the majority's data. */
  readonly unfit: Map<string, PassedOver>;
}

const attempts = 3;

const hasFile = ({ connection }: BackupJob): boolean => specBehind(connection) !== undefined;

/** @throws like `takeBackup` */
export async function storeBackup(job: BackupJob, allowStale: boolean): Promise<Stored> {
  const candidates = job.connection.members.map(({ name, client }) => ({
    name,
    member: job.world.cluster.member(client.url),
  }));
  const findings: Findings = { failed: new Set(), unfit: new Map() };
  const formed = await job.world.ledger?.formed?.();
  const recovery = formed && readRecovery(formed.recovery, formed.clusterId);
  const removed = recovery && { clusterId: recovery.clusterId, memberIds: removedBy(recovery) };
  for (let attempt = 1; ; attempt += 1) {
    const asked = await askMembers(candidates);
    const histories = await historiesAmong(job.connection, asked, job.world.cluster);
    const answers = possibleSources(job.connection, histories.answers, removed);
    try {
      return await soundMajority(job, answers, histories.refusal)
        .then((majority) => copyFromMajority(job, majority, answers, findings))
        .catch((error: unknown) => {
          const isAllowed = allowStale || (job.allowLone === true && error instanceof OnlyLoneMember);
          if (!isAllowed || !(error instanceof NoSoundSource)) throw error;
          return copyStale(job, lastResorts(answers), error, findings);
        });
    } catch (cause) {
      stopIfAborted(job.transfer.signal);
      if (!(cause instanceof EtcdError || cause instanceof RangeError)) throw cause;
      findings.failed.add(findings.source);
      if (attempt < attempts) continue;
      const where = findings.source;
      throw new QuorateError("E_SNAPSHOT", `the snapshot failed: ${cause.message}`, { where, cause });
    }
  }
}

async function soundMajority(job: BackupJob, answers: Answers, forked: NoSoundSource | undefined): Promise<Majority> {
  if (forked !== undefined) throw forked;
  demandNotLone(job.connection, answers);
  return majorityAmong(answers, { isPartial: !hasFile(job) });
}

/** The members hash their data during the transfer. The manifest is written only once the source agrees with them. */
async function copyFromMajority(
  job: BackupJob,
  majority: Majority,
  answers: Answers,
  findings: Findings,
): Promise<Stored> {
  const { unfit } = findings;
  const passedOver = (): PassedOver[] => [
    ...majority.passedOver.filter(({ member }) => !unfit.has(member)),
    ...unfit.values(),
  ];
  const source = takeNext(
    majority.sources.filter(({ name }) => !unfit.has(name)),
    findings,
  );
  if (source === undefined)
    throw new NoSoundSource(
      "E_CORRUPT",
      "every member has a CORRUPT alarm or other data than the majority",
      passedOver(),
    );
  const hash = canHash(source.status.version) ? awaitedLater(currentHash(source.member, majority.revision)) : undefined;
  const isComparable = hash !== undefined && majority.serving.every(({ status }) => canHash(status.version));
  const comparing: Promise<Agreement> = isComparable
    ? awaitedLater(compareSources(majority, { source, hash }, job.world.clock))
    : Promise.resolve({ agreeing: majority.serving, passedOver: [] });
  const confirm = async (revision: bigint): Promise<Manifest["compared"]> => {
    const agreement = await comparing;
    for (const one of agreement.passedOver) unfit.set(one.member, one);
    for (const { name } of agreement.agreeing) if (unfit.get(name)?.reason === "not-compared") unfit.delete(name);
    if (!unfit.has(source.name) && !(await hasMajorityReached(majority, agreement, revision))) {
      const message = `has revision ${revision}, which the majority does not have`;
      unfit.set(source.name, { member: source.name, reason: "differs", message });
    }
    const fault = unfit.get(source.name);
    if (fault !== undefined) throw new RangeError(`${fault.member} ${fault.message}`);
    if (hasFile(job)) return undefined;
    const voters = source.listed.filter(({ isLearner }) => !isLearner).length;
    return { members: isComparable ? agreement.agreeing.length : 1, ...(voters > 0 && { voters }) };
  };
  const early = hash && awaitedLater(fingerprintAt(source.member, majority.revision, hash));
  const backup = await copy(job, { source, early, confirm, ...(await lineageOf(job, source)) }, majority.serving);
  return { backup, passedOver: passedOver(), unseen: hasFile(job) ? undefined : unseenBy(source, answers) };
}

/** @throws QuorateError E_BACKUP_BREAK when the job takes no backup after a break */
async function lineageOf(job: BackupJob, source: Source): Promise<Pick<Manifest, "lineage" | "stale">> {
  const { world: records, destination, acceptBreak } = job;
  const found = await lineageOfBackup({ ...destination, records, source, acceptBreak: acceptBreak === true });
  if (found.stale !== undefined && acceptBreak === false) throw new QuorateError("E_BACKUP_BREAK", found.stale);
  return found;
}

/** @throws the refusal when no member answers at all */
async function copyStale(
  job: BackupJob,
  sources: readonly Source[],
  refusal: NoSoundSource,
  findings: Findings,
): Promise<Stored> {
  const source = takeNext(sources, findings);
  if (source === undefined) throw refusal;
  const { version, revision } = source.status;
  const early = canHash(version) ? awaitedLater(fingerprintAt(source.member, revision)) : undefined;
  const backup = await copy(job, { source, early, stale: refusal.message }, sources);
  return { backup, passedOver: refusal.passedOver.filter(({ member }) => member !== source.name) };
}

/** The first source that has not failed yet, or else the first. */
function takeNext(sources: readonly Source[], findings: Findings): Source | undefined {
  const source = sources.find(({ name }) => !findings.failed.has(name)) ?? sources[0];
  findings.source = source?.name;
  return source;
}

async function copy(
  { connection, world, destination, caKeys, shared, clusterFile, transfer, extra, makeRoom }: BackupJob,
  from: Pick<NewBackup, "source" | "early" | "confirm" | "stale" | "lineage">,
  answering: readonly Source[],
): Promise<Backup> {
  demandSameCluster(destination.store, from.source.status.clusterId);
  if (from.lineage?.breaksFrom === undefined) await makeRoom?.(destination.reachable);
  const now = world.clock.now();
  const isStale = from.stale !== undefined;
  return storeAttempt(destination, now, (name) => {
    const backup: NewBackup = {
      ...transfer,
      ...from,
      source: { ...from.source, name: nameInManifest(from.source) },
      cluster: destination.store.cluster ?? connection.name,
      name,
      series: destination.series,
      policy: destination.policy,
      follows: destination.follows,
      takenAt: new Date(now).toISOString(),
      extra,
      caKeys,
      neededToken: awaitedLater(neededToken(connection, from.source)),
      v2: awaitedLater(readV2Part(connection, from.source)),
      controlPlane: destination.store.settings.controlPlane
        ? awaitedLater(controlPlaneOf(connection, world, [...new Set([from.source, ...answering])]))
        : undefined,
      context: async (pages) => ({
        ...(await collectContext({
          connection,
          clusterFile,
          authority: world.authority,
          source: from.source,
          answering,
          pages,
          isStale,
        })),
        shared,
      }),
    };
    return writeBackup(destination.store, backup, destination.failures);
  });
}

async function controlPlaneOf(
  connection: Connection,
  world: BackupJob["world"],
  sources: readonly Source[],
): Promise<ControlPlaneReading> {
  const spec = specBehind(connection);
  const { readControlPlane } = await import("./control-plane/read-control-plane.ts");
  return spec === undefined ? {} : readControlPlane(spec, world, sources);
}
