/** What the reading of a member's files for a recovery finds, as evidence for the judges. Changes nothing. */
import { withBoltFile, type BoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { fieldsOf, numberAt } from "../../adapters/etcd/wal/fields.ts";
import { storedMember } from "../../adapters/etcd/wal/member-changes.ts";
import type { RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import { snapshotName, type RaftSnapshot } from "../../adapters/etcd/wal/raft-snapshot.ts";
import { hasStoredContent, v2ContentOf } from "../../adapters/etcd/wal/v2-content.ts";
import { parseV2Store } from "../../adapters/etcd/wal/v2-store.ts";
import type { StoredFiles } from "../../data/salvage/member-files.ts";
import { beginsWithCluster, hasEveryWrite, mayHaveWrites } from "../copies/copy.ts";
import type { DamageEvidence, DatabaseEvidence, FilesEvidence } from "../diagnosis/evidence/data-evidence.ts";
import { raftMembers } from "./raft-members.ts";
import { readFiles } from "./read-files.ts";
import type { Survivor } from "./survivor.ts";

export interface FilesReading {
  readonly files: StoredFiles;
  readonly memberId: string | undefined;
  /** The version that is to start on them; by default the one that wrote them. */
  readonly version?: string | undefined;
  /** Where on this machine the database of another host may be put. */
  readonly copy: string;
}

type Found = Omit<Survivor, "name" | "id">;

interface Buckets extends Pick<DatabaseEvidence, "alarms" | "clusterVersion"> {
  readonly removed: readonly string[];
  readonly names: ReadonlyMap<string, string>;
}

/** The member must not write meanwhile. @throws the errors of `files` */
export async function filesEvidence({ files, memberId, version, copy }: FilesReading): Promise<FilesEvidence> {
  const hasDatabase = ((await files.list()).get("db") ?? 0) > 0;
  const inPlace = hasDatabase ? bucketsAt(files.localPath("db")) : undefined;
  const reading = { files, version: version ?? inPlace?.clusterVersion, served: undefined, copy, isStopped: true };
  const found = await readFiles(reading);
  const { log, store, database } = found;
  const buckets = database === undefined ? undefined : bucketsAt(files.localPath(database) ?? `${copy}-${database}`);
  const snapshot = found.snapshot && (await files.readSnapshot(snapshotName(found.snapshot)));
  const upTo = log.commit > (store?.consistentIndex ?? 0n) ? log.commit : (store?.consistentIndex ?? 0n);
  // Names are in no change of the member list.
  const named = (id: string): string | undefined => buckets?.names.get(id);
  const members = raftMembers(snapshot, log, store?.members ?? [], upTo).filter(({ isLearner }) => !isLearner);
  return {
    damage: damageOf(found, hasDatabase),
    database: store && {
      revision: Number(store.revision),
      appliedIndex: Number(store.consistentIndex),
      clusterVersion: buckets?.clusterVersion,
      alarms: buckets?.alarms ?? [],
    },
    lastIndex: Number(log.lastIndex),
    commitIndex: Number(log.commit),
    hasEveryWrite: hasEveryWrite({ ...found, name: "", id: memberId }),
    hasKeys: store === undefined || store.revision > 1n || mayHaveWrites(log),
    wal: {
      firstIndex: Number(log.firstIndex),
      lastTerm: Number(log.lastTerm),
      beginsWithCluster: beginsWithCluster(log),
      end: log.damage === undefined ? "whole" : log.damage.torn ? "torn" : "damaged",
    },
    namedIndex: Number(found.namedIndex ?? 0n),
    voters: members.map(({ id, name, peerUrls }) => ({ id, name: name || (named(id) ?? ""), peerUrls })),
    hasV2Content: hasV2Content(log, snapshot),
    isRemoved: memberId !== undefined && buckets?.removed.includes(memberId) === true,
  };
}

function damageOf({ damage, log, store, snapshot }: Found, hasDatabase: boolean): DamageEvidence | undefined {
  if (damage === undefined) return undefined;
  const { kind, detail } = damage;
  // The files that etcd has made in an empty folder are sound.
  if (kind === "lost-disk" && log?.end.segment !== "") return undefined;
  if (kind === "unknown-format") return { part: kind, detail };
  if (kind === "lost-disk" || (kind === "damaged-wal" && log?.damage === undefined))
    return { part: "no-log", detail: "there is no file of a log" };
  if (kind === "damaged-wal" || kind === "lost-snapshot") return { part: "log", detail };
  const applied = store?.consistentIndex ?? 0n;
  // etcd discards an incomplete last write, unless it has applied it.
  if (kind === "torn-wal") return applied > (log?.lastIndex ?? 0n) ? { part: "log", detail } : undefined;
  const isBehind = applied < (snapshot?.index ?? log?.snapshotIndex ?? 0n);
  return { part: isBehind && (store !== undefined || !hasDatabase) ? "old-database" : "database", detail };
}

function hasV2Content(log: RaftLog, snapshot: RaftSnapshot | undefined): boolean {
  if (log.lastV2Index > (snapshot?.index ?? 0n)) return true;
  if (snapshot === undefined) return false;
  return hasStoredContent(v2ContentOf(parseV2Store(snapshot.v2Store), []));
}

/** @returns undefined for a damaged file */
function bucketsAt(path: string | undefined): Buckets | undefined {
  try {
    return path === undefined ? undefined : withBoltFile(path, bucketsIn, { mayBeCut: true });
  } catch (error) {
    if (error instanceof RangeError || error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Values of etcdserverpb.AlarmType. */
const alarmKinds: readonly string[] = ["NONE", "NOSPACE", "CORRUPT"];

const bucketsIn = (file: BoltFile): Buckets => ({
  clusterVersion: [...file.entries("cluster")].find(({ key }) => key.toString() === "clusterVersion")?.value.toString(),
  names: new Map(
    Array.from(file.entries("members"), ({ key, value }) => [key.toString(), storedMember(key.toString(), value).name]),
  ),
  removed: Array.from(file.entries("members_removed"), ({ key }) => key.toString()),
  alarms: Array.from(file.entries("alarm"), ({ key }) => {
    const fields = fieldsOf(key);
    return { memberId: numberAt(fields, 1).toString(16), kind: alarmKinds[Number(numberAt(fields, 2))] ?? "UNKNOWN" };
  }),
});
