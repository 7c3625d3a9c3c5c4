/** The keys of the v2 API. etcd's snapshots do not have them, so they are a part of their own. */
import * as z from "zod/mini";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { asEtcdError, EtcdError, type Member, type V2Key } from "../../adapters/etcd/cluster.ts";
import { compareVersions } from "../../base/versions/versions.ts";
import type { Backup } from "./backup.ts";
import { readJson } from "./fetch.ts";
import type { Source } from "./source.ts";
import type { Store } from "./store.ts";

const key = z.object({
  path: z.string(),
  value: z.optional(z.string()),
  ttl: z.optional(z.number()),
  createdIndex: z.number(),
  modifiedIndex: z.number(),
});
const partShape = z.object({ format: z.literal(1), keys: z.array(key) });

/** Both are absent when the source has no such keys. */
export interface V2Reading {
  readonly part?: z.infer<typeof partShape>;
  /** Why they could not be read. */
  readonly missing?: string;
}

/** Milliseconds. */
const deadline = 30_000;

/** Whether this version of etcd can serve the v2 API at all. */
export const canServeV2 = (version: string): boolean => compareVersions(version, "3.6.0") < 0;

const settingsOf = (connection: Connection): Spec["etcd"]["settings"] => specBehind(connection)?.etcd.settings ?? {};

const enablesV2 = (connection: Connection): boolean => settingsOf(connection)["enable-v2"] === "true";

/** Whether a cluster of this file and version serves the v2 API. */
export const servesV2 = (spec: Spec, version: string): boolean => canServeV2(version) && enablesV2(spec);

/**
 * The source is asked whatever the cluster file says, since an adopted member may have settings of its own. A failure
 * does not fail the backup: the database is worth saving without them.
 */
export async function readV2Part(connection: Connection, { name, member, status }: Source): Promise<V2Reading> {
  // With this setting, the v2 API shows keys that are in the database.
  const isEmulated = Object.entries(settingsOf(connection)).some(
    ([flag, value]) => flag.endsWith("enable-v2v3") && value,
  );
  if (!canServeV2(status.version) || isEmulated) return {};
  const keys = await member.v2Keys?.(deadline).catch(asEtcdError);
  if (Array.isArray(keys)) return keys.length === 0 ? {} : { part: { format: 1, keys } };
  // With `listen-client-http-urls`, the client port does not speak HTTP/1.1, so no answer alone shows nothing.
  if (keys instanceof EtcdError && (keys.kind === "status" || enablesV2(connection)))
    return { missing: `${name}: ${keys.message}` };
  return enablesV2(connection)
    ? { missing: `${name} does not serve the v2 API, although the cluster file enables it` }
    : {};
}

/** @returns undefined when the backup has none @throws like `fetchSnapshot` */
export async function fetchV2Keys(store: Store, backup: Backup): Promise<readonly V2Key[] | undefined> {
  const { v2 } = backup.manifest.parts;
  return v2 && (await readJson(store, backup, v2, partShape)).keys;
}

/**
 * Compare what a throw-away etcd serves with the keys that it was given. Those with a TTL may have expired meanwhile.
 * @param elapsedMs since their TTLs began to run
 * @throws QuorateError E_BACKUP_PROOF when they differ, E_SCRATCH_ETCD when they cannot be compared
 */
export async function compareV2Keys(member: Member, saved: readonly V2Key[], elapsedMs: () => number): Promise<void> {
  const served = await member.v2Keys?.(deadline).catch(asEtcdError);
  if (!Array.isArray(served))
    throw new QuorateError("E_SCRATCH_ETCD", `the restored v2 keys could not be read: ${served?.message ?? "no API"}`);
  const found = new Map(served.map((one) => [one.path, one]));
  const expired = new Set<string>();
  const overMs = elapsedMs();
  for (const { path, value, ttl } of saved) {
    const one = found.get(path);
    const isOver = 1000 * (ttl ?? Infinity) <= overMs || expired.has(path.slice(0, path.lastIndexOf("/")));
    if (one === undefined && isOver) expired.add(path);
    else if (one === undefined || one.value !== value || (one.ttl === undefined) !== (ttl === undefined))
      throw new QuorateError(
        "E_BACKUP_PROOF",
        "a restored key of the v2 API is missing, or differs from the saved one",
      );
  }
}
