/** Writes one backup. The manifest comes last: without it, the other objects are not a backup. */
import { invariant, QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import { asEtcdError, EtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import type { Pages } from "../../adapters/etcd/database/pages.ts";
import { positionReader, type Position } from "../../adapters/etcd/database/position.ts";
import { checkDigest } from "../../adapters/etcd/snapshot-check.ts";
import { versionOfQuorate } from "../../base/files/package-file.ts";
import type { Chunks, Vault } from "../../adapters/vault/vault.ts";
import { tapped } from "./blocks.ts";
import type { ControlPlaneReading } from "./control-plane-part.ts";
import { asFailure } from "./failure.ts";
import type { Transfer } from "./fetch.ts";
import { countAt, fingerprintAt, type Fingerprint } from "./fingerprint.ts";
import type { BackupContext, Manifest, Part } from "./manifest.ts";
import { folderOf, manifestOf } from "./names.ts";
import { writePart } from "./parts.ts";
import { writeSigned } from "./signed.ts";
import type { Source } from "./source.ts";
import type { Store } from "./store.ts";
import type { V2Reading } from "./v2-part.ts";

export interface NewBackup
  extends
    Transfer,
    Pick<Manifest, "cluster" | "takenAt" | "stale" | "extra" | "lineage" | "series" | "follows" | "policy"> {
  readonly name: string;
  readonly source: Source;
  /** The source's fingerprint at a revision from before the transfer; undefined when it has no HashKV. */
  readonly early: Promise<Fingerprint> | undefined;
  /** Called with the snapshot's revision. Rejects when the snapshot must not become a backup. */
  readonly confirm?: (revision: bigint) => Promise<Manifest["compared"]>;
  readonly context: (pages: Pages) => Promise<BackupContext>;
  readonly v2: Promise<V2Reading>;
  readonly neededToken?: Promise<string | undefined>;
  readonly caKeys: object | undefined;
  readonly controlPlane?: Promise<ControlPlaneReading> | undefined;
}

/** A quorate that does not know `stale` would restore such a copy by default, so it must refuse the manifest. */
const staleFormat = 2;

/**
 * @param failures vaults to leave out; those that fail are added
 * @throws QuorateErrors when no vault has the backup; EtcdError, RangeError when the source fails
 */
export async function writeBackup(
  store: Store,
  backup: NewBackup,
  failures: Map<Vault, QuorateError>,
): Promise<Manifest> {
  const { name, source, stale, progress } = backup;
  const remaining = (): Vault[] => {
    if (failures.size === store.vaults.length) throw new QuorateErrors([...failures.values()]);
    return store.vaults.filter((vault) => !failures.has(vault));
  };
  const write = async (file: string, content: Chunks, digest?: () => string): Promise<Part> => {
    const written = await writePart(store, remaining(), folderOf(name) + file, content, failures, digest);
    remaining();
    return written.part;
  };
  const writeJson = (file: string, value: object): Promise<Part> =>
    write(file, [Buffer.from(`${JSON.stringify(value)}\n`)]);

  const reader = positionReader();
  let done = 0;
  let sha256 = "";
  const checked = checkDigest(source.member.snapshot(backup.signal, false), (whole) => (sha256 = whole));
  const stream = tapped(checked, (chunk) => {
    reader.push(chunk);
    progress?.((done += chunk.length), Number(source.status.dbSize), `snapshot from ${source.name}`);
  });
  const snapshot = await write("snapshot.db", stream, () => sha256);
  const position = reader.end();
  const [measured, compared] = await Promise.all([measure(position, backup), backup.confirm?.(position.revision)]);

  const context = await writeJson("context.json", await backup.context(reader.pages()));
  invariant(backup.caKeys === undefined || context.name.endsWith(".age"), "the CA's key would not be encrypted");
  const { part: v2Keys, missing: v2Missing } = await backup.v2;
  const { part: nodeFiles, missing: controlPlaneMissing } = (await backup.controlPlane) ?? {};
  invariant(nodeFiles === undefined || context.name.endsWith(".age"), "the control plane would not be encrypted");
  const parts = {
    snapshot,
    context,
    ...(backup.caKeys && { caKeys: await writeJson("ca-keys.json", backup.caKeys) }),
    ...(v2Keys && { v2: await writeJson("v2-keys.json", v2Keys) }),
    ...(nodeFiles && { controlPlane: await writeJson("control-plane.json", nodeFiles) }),
  };

  const neededToken = await backup.neededToken;
  const manifest = {
    ...described(backup, position, measured),
    ...(backup.extra === true && { extra: true }),
    ...(compared && { compared }),
    ...(v2Missing && { v2Missing }),
    ...(controlPlaneMissing && { controlPlaneMissing }),
    ...(neededToken && { neededToken }),
    parts,
  };
  const document = stale === undefined ? manifest : { format: staleFormat, ...manifest };
  for (const vault of remaining())
    await writeSigned(store, vault, manifestOf(name), document).catch((error) => failures.set(vault, asFailure(error)));
  remaining();
  return manifest;
}

async function measure(position: Position, { source, early }: NewBackup): Promise<Manifest["source"]> {
  const { member, status } = source;
  if (position.revision < status.revision)
    throw new RangeError(`it ends at revision ${position.revision}, before ${status.revision}`);
  if (early === undefined)
    return {
      revision: `${position.revision}`,
      hashKv: 0,
      keys: await countAt(member, position.revision),
      unhashed: true,
    };
  const { revision, hashKv, keys } = await fingerprintFor(position, member, early);
  return { revision: `${revision}`, hashKv, keys };
}

/** After a compaction during the transfer, only the hash from before it is comparable with the snapshot's. */
async function fingerprintFor(
  { revision, compactRevision }: Position,
  member: Member,
  before: Promise<Fingerprint>,
): Promise<Fingerprint> {
  const early = await before.catch(asEtcdError);
  const isExact = "keys" in early && early.revision === revision;
  const exact = isExact ? early : await fingerprintAt(member, revision).catch(asEtcdError);
  const found = [exact, early].find((one) => "keys" in one && one.compactRevision === compactRevision) ?? exact;
  if (found instanceof EtcdError) throw found;
  if (found.compactRevision !== compactRevision) throw new RangeError("it was compacted before it could be hashed");
  return found;
}

function described(backup: NewBackup, position: Position, source: Manifest["source"]): Omit<Manifest, "parts"> {
  const { status, name } = backup.source;
  return {
    cluster: backup.cluster,
    clusterId: status.clusterId,
    takenAt: backup.takenAt,
    member: name,
    version: status.version,
    tool: versionOfQuorate(),
    revision: `${position.revision}`,
    compactRevision: `${position.compactRevision}`,
    raftTerm: `${position.term || status.raftTerm}`,
    raftIndex: `${position.index}`,
    source,
    series: backup.series,
    policy: backup.policy,
    ...(backup.follows !== undefined && { follows: backup.follows }),
    ...(backup.stale !== undefined && { stale: backup.stale }),
    ...(backup.lineage !== undefined && { lineage: backup.lineage }),
  };
}
