/** What a restore is about to do, and what it has done. */
import { count } from "../base/errors/count.ts";
import { describeLoss } from "../engine/copies/reverting.ts";
import type { Spec } from "../cluster-file/spec.ts";
import type { RestoreRecord } from "../engine/observe/restore-record.ts";
import type { AuthOutcome, PreparedRestore } from "../engine/plan/restoration.ts";
import { platformOfCluster } from "../platforms/of-cluster.ts";
import { commandForOld, coordinationLines, type KeysAccess } from "./coordination-text.ts";
import { elapsed } from "./duration.ts";
import { restoredUsersTexts } from "./restored-users-text.ts";
import { size } from "./size.ts";
import { fitted, hanging } from "./wrap.ts";
import { isLocalCluster } from "../cluster-file/local-cluster.ts";

/** The assumed speed of this machine's network, in bytes per millisecond: 1 Gbit/s. */
const uploadSpeed = 110_000;

/** Milliseconds. Each member starts once; the constants are trials, elections and the final check. */
export function expectedMs({ members }: Spec, prepared: PreparedRestore): number | undefined {
  const { snapshot, measuredMs, restartMs = 0, fence } = prepared;
  if (snapshot === undefined || measuredMs === undefined) return undefined;
  if (isLocalCluster({ members })) return 3_000 + members.length * measuredMs;
  return 15_000 + restartMs + (fence === true ? 2 : 1) * measuredMs + (members.length * snapshot.length) / uploadSpeed;
}

export function keysAccessOf(
  spec: Spec,
  { sourceWords }: PreparedRestore,
  allowsUnsigned: boolean = false,
): KeysAccess | undefined {
  if (sourceWords === undefined) return undefined;
  return { invocation: spec, source: [...sourceWords, ...(allowsUnsigned ? ["--allow-unsigned"] : [])] };
}

const authTexts: Readonly<Record<AuthOutcome, string>> = {
  "file-users": "on, with the users and roles of the cluster file",
  "present-users": "on, with the present users and roles, since this data is from before it was enabled",
  "off-by-file": "off, as the cluster file says",
  "off-accepted": "switched off, so every client gets full access",
  "off-unknown": "off, as in this data; no member is left to tell whether it was enabled since",
};

export function restoreLines(spec: Spec, prepared: PreparedRestore, width: number, access?: KeysAccess): string[] {
  const { record, snapshot, measuredMs, oldRevision } = prepared;
  const { revision, bumpedTo } = record;
  const expected = expectedMs(spec, prepared);
  const network = isLocalCluster(spec) ? "" : ", with 1 Gbit/s to the hosts";
  const { name, hasControlPlane } = platformOfCluster(spec);
  const pods = hasControlPlane === true ? `, and then the time that ${name} and the pods take` : "";
  const peers = (prepared.changedPeerUrls ?? []).map(
    ({ member, inBackup, restored }) =>
      `${member} gets the peer URL ${restored}, and had ${inBackup.join()} in the backup`,
  );
  const rows = {
    data: `revision ${revision}, ${count(record.keys, "key")}${snapshot ? `, ${size(snapshot.length)}` : ""}`,
    ...(prepared.v2Outcome !== undefined && { "v2 keys": prepared.v2Outcome }),
    ...(peers.length > 0 && { peers: peers.join("; ") }),
    ...(prepared.auth !== undefined && { auth: authTexts[prepared.auth] }),
    ...(prepared.users !== undefined && { users: restoredUsersTexts(prepared.users) }),
    lost:
      prepared.isInPlace === true
        ? "nothing more: the restored data is in place, and stays"
        : describeLoss(prepared.reverting),
    ...(prepared.hasLater === true && {
      note: "the backup location has later data; `--revision latest` restores that",
    }),
    revision:
      bumpedTo === revision || BigInt(bumpedTo) < (oldRevision ?? 0n)
        ? "goes back, which watchers may not notice"
        : `continues at ${bumpedTo}, with all history compacted`,
    ...(measuredMs !== undefined && {
      measured: `${elapsed(measuredMs)} to restore into a throw-away etcd ${record.version}`,
    }),
    ...(expected !== undefined && {
      expected: `about ${Math.ceil(expected / 1_000)} s for this plan${network}${pods}`,
    }),
  };
  const head = `${snapshot === undefined ? "Continue to restore" : "Restore"} ${record.source}`;
  const body = Object.entries(rows).flatMap(([label, texts]) =>
    [texts].flat().flatMap((text, at) => hanging(`  ${(at === 0 ? label : "").padEnd(10)}`, text, width)),
  );
  const leaders = prepared.coordination === undefined ? [] : coordinationLines(prepared.coordination, width, access);
  return [...fitted([head], width), ...body, ...leaders, ""];
}

export const restoredLines = ({ source, revision, keys, clusterId, token }: RestoreRecord): string[] => [
  "",
  `Restored ${source}:`,
  `  revision ${revision} with ${count(keys, "key")}, as cluster ${clusterId}`,
  `  any old data is kept beside the new, as *.aside-${token}`,
];

export function restoreJson(spec: Spec, prepared: PreparedRestore, access?: KeysAccess): object {
  const { source, token, clusterId, revision, bumpedTo, keys, version } = prepared.record;
  const { snapshot, changedPeerUrls } = prepared;
  const definitions = prepared.coordination?.definitions?.map((one) => ({
    ...one,
    command: commandForOld(one, access),
  }));
  const coordination = prepared.coordination && { ...prepared.coordination, definitions };
  const times = { measuredMs: prepared.measuredMs, expectedMs: expectedMs(spec, prepared) };
  return {
    source,
    token,
    clusterId,
    revision,
    bumpedTo,
    keys,
    version,
    continues: !snapshot,
    ...times,
    coordination,
    changedPeerUrls,
    auth: prepared.auth,
    users: prepared.users,
    missing: prepared.record.missing,
  };
}
