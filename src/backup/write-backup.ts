/** Writes one backup. The manifest comes last: without it, the other objects are not a backup. */
import { invariant, QuorateError, QuorateErrors } from "../errors/errors.js";
import { asEtcdError, EtcdError } from "../etcd/cluster.js";
import { positionReader } from "../etcd/database/position.js";
import { versionOfQuorate } from "../files/package-file.js";
import { awaitedLater } from "../files/write-stream.js";
import type { Chunks, Vault } from "../vault/vault.js";
import { tapped } from "./blocks.js";
import { asFailure } from "./failure.js";
import type { Transfer } from "./fetch.js";
import { fingerprintAt } from "./fingerprint.js";
import type { BackupContext, Manifest, Part } from "./manifest.js";
import { folderOf, manifestOf } from "./names.js";
import { writePart } from "./parts.js";
import { writeSigned } from "./signed.js";
import type { Source } from "./source.js";
import type { Store } from "./store.js";

export interface NewBackup extends Transfer, Pick<Manifest, "cluster" | "takenAt"> {
  readonly name: string;
  readonly source: Source;
  readonly context: Promise<BackupContext>;
  readonly caKeys: object | undefined;
}

/**
 * @param failures vaults to leave out; those that fail are added
 * @throws QuorateErrors when no vault has the backup; EtcdError, RangeError when the source fails
 */
export async function writeBackup(
  store: Store,
  backup: NewBackup,
  failures: Map<Vault, QuorateError>,
): Promise<Manifest> {
  const { name, cluster, takenAt, progress, signal } = backup;
  const { member, status } = backup.source;
  const remaining = (): Vault[] => {
    if (failures.size === store.vaults.length) throw new QuorateErrors([...failures.values()]);
    return store.vaults.filter((vault) => !failures.has(vault));
  };
  const write = async (file: string, content: Chunks): Promise<Part> => {
    const written = await writePart(store, remaining(), folderOf(name) + file, content, failures);
    remaining();
    return written.part;
  };
  const json = (value: object): Chunks => [Buffer.from(`${JSON.stringify(value)}\n`)];
  // After a compaction during the transfer, only a hash from before it is comparable with the snapshot's.
  const early = awaitedLater(fingerprintAt(member, status.revision).catch(asEtcdError));
  const reader = positionReader();
  let done = 0;
  const stream = tapped(member.snapshot(signal), (chunk) => {
    reader.push(chunk);
    progress?.((done += chunk.length), Number(status.dbSize), `snapshot from ${backup.source.name}`);
  });
  const snapshot = await write("snapshot.db", stream);
  const { revision, compactRevision, index, term } = reader.end();
  if (revision < status.revision) throw new RangeError(`it ends at revision ${revision}, before ${status.revision}`);
  const exact = revision === status.revision ? await early : await fingerprintAt(member, revision).catch(asEtcdError);
  const source = [exact, await early].find((one) => "keys" in one && one.compactRevision === compactRevision) ?? exact;
  if (source instanceof EtcdError) throw source;
  if (source.compactRevision !== compactRevision) throw new RangeError("it was compacted before it could be hashed");
  const context = await write("context.json", json(await backup.context));
  invariant(backup.caKeys === undefined || context.name.endsWith(".age"), "the CA's key would not be encrypted");
  const manifest: Manifest = {
    ...{ cluster, clusterId: status.clusterId, takenAt, member: backup.source.name, version: status.version },
    ...{ tool: versionOfQuorate(), revision: `${revision}`, compactRevision: `${compactRevision}` },
    ...{ raftTerm: `${term || status.raftTerm}`, raftIndex: `${index}` },
    source: { revision: `${source.revision}`, hashKv: source.hashKv, keys: source.keys },
    parts: { snapshot, context, ...(backup.caKeys && { caKeys: await write("ca-keys.json", json(backup.caKeys)) }) },
  };
  for (const vault of remaining())
    await writeSigned(store, vault, manifestOf(name), manifest).catch((error) => failures.set(vault, asFailure(error)));
  remaining();
  return manifest;
}
