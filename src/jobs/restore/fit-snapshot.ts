/** Checks on this machine that a snapshot gives a working cluster with the version that is to run it. */
import { rm, stat } from "node:fs/promises";
import { asEtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import { etcdErrorName } from "../../adapters/etcd/keys/error-names.ts";
import { awaitedLater } from "../../base/files/write-stream.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { countAt } from "../../data/backup/fingerprint.ts";
import { snapshotContent, type SnapshotContent } from "../../data/backup/snapshot-content.ts";
import { databaseIn, type DatabaseState } from "../../data/salvage/data-folder.ts";
import { commonNameIn } from "../../engine/observe/auth.ts";
import { desiredQuotaOf } from "../../engine/observe/database.ts";
import type { PreparedRestore } from "../../engine/plan/restoration.ts";
import { compareVersions, lineOf } from "../../base/versions/versions.ts";
import { readOldData, type OldData } from "../../data/coordination/old-data.ts";
import { failsAs } from "../../engine/steps/ask-cluster.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import type { World } from "../../world/world.ts";
import { makeMembers } from "./make-members.ts";
import type { RestoreChoices } from "./options.ts";
import type { FetchedSnapshot } from "./restore-source.ts";
import type { AuthState } from "../../data/salvage/stored-users.ts";

interface Fitting extends Pick<DatabaseState, "puts">, Pick<RestoreChoices, "defersTrial"> {
  readonly spec: Spec;
  readonly world: World;
  readonly fetched: FetchedSnapshot;
  /** With the roots of `auth`. */
  readonly content: SnapshotContent;
  readonly auth?: AuthState | undefined;
  /** `auth` has other users than the snapshot, and not only a higher auth revision. */
  readonly hasOtherUsers?: boolean;
  readonly version: string;
  readonly bumpedTo: bigint;
  /** The Raft index at which the cluster continues. */
  readonly index?: bigint | undefined;
  /** The keys of the v3 API that the new cluster must not have. */
  readonly leftOut: ReadonlySet<string>;
  readonly folder: string;
  readonly token: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly v2Keys?: FetchedSnapshot["v2Keys"];
}

const statusDeadlineMs = 60_000;
const orOfBackup = "; or take the backup's users with --auth-from-backup";

const unfit = ({ title }: FetchedSnapshot, why: string, next?: string): QuorateError =>
  new QuorateError("E_RESTORE_SOURCE", `${title} cannot be restored: ${why}`, { next });

export const asUnfit =
  (fetched: FetchedSnapshot) =>
  (error: unknown): never => {
    throw error instanceof RangeError ? unfit(fetched, error.message) : error;
  };

/** @throws QuorateError E_RESTORE_SOURCE */
export const contentOf = (fetched: FetchedSnapshot): Promise<SnapshotContent> =>
  Promise.resolve(fetched.file).then(snapshotContent).catch(asUnfit(fetched));

/** @throws QuorateError E_RESTORE_SOURCE */
export const oldDataOf = (fetched: FetchedSnapshot, choices: RestoreChoices): Promise<OldData> =>
  Promise.resolve(fetched)
    .then(({ file, v2Keys = [] }) => readOldData(file, choices.dropV2 === true ? [] : v2Keys, choices))
    .catch(asUnfit(fetched));

interface Tried {
  readonly keys: number;
  readonly measuredMs: number;
}

type Fitted = Tried & Pick<PreparedRestore, "snapshot" | "newData">;

/**
 * At most two copies of the database exist on this machine at a time.
 * @returns the files to send @throws QuorateError E_RESTORE_SOURCE, E_SCRATCH_ETCD
 */
export async function fitSnapshot(fitting: Fitting): Promise<Fitted> {
  await demandUsable(fitting);
  const { spec, fetched, content, bumpedTo, index, leftOut, puts, auth, v2Keys, folder, token, at } = fitting;
  const bumpTo = bumpedTo === content.revision ? undefined : bumpedTo;
  // Nearer to the quota, a defragmented copy is worth its time.
  const takesSnapshot = fetched.isTemporary === true && 2 * (await stat(fetched.file)).size < quotaIn(spec);
  const cluster = { token, bumpTo, index, leftOut, puts, auth, v2Keys, now: at, takesSnapshot };
  const members = await makeMembers(spec, fetched.file, cluster, folder).catch(asUnfit(fetched));
  demandBelowQuota(fitting, members.databaseBytes);
  if (fetched.isTemporary === true) await rm(fetched.file, { force: true });
  let trial: Promise<Tried> | undefined;
  const tryOnce = (): Promise<Tried> => (trial ??= awaitedLater(tryData(fitting, members.first)));
  const known = knownFromTest(fitting);
  const [made, tried] = await Promise.all([members.listFiles(), known ?? tryOnce()]);
  return {
    ...tried,
    snapshot: { file: databaseIn(members.first), length: members.databaseBytes, made },
    newData: {
      files: made,
      isSound: trial === undefined && fetched.testedWith === fitting.version,
      tryOut: async () => void (await tryOnce()),
      // The files go with the caller's directory.
      remove: async () => undefined,
    },
  };
}

/** Data that has never been started, and a password that may be wrong, must refuse the restore before consent. */
function knownFromTest(fitting: Fitting): Tried | undefined {
  const { spec, fetched, content, defersTrial = false } = fitting;
  const { keys, provenMs } = fetched;
  const hasLoginToTry = content.roots !== undefined && spec.login?.user !== undefined;
  // No test restore has started the data with these users.
  if (fitting.hasOtherUsers === true) return undefined;
  if (!defersTrial || keys === undefined || provenMs === undefined || hasLoginToTry) return undefined;
  return { keys: keysAfterEdits(keys, fitting), measuredMs: provenMs };
}

/** The keys are counted at the revision `bumpedTo`. */
const keysAfterEdits = (keys: number, { leftOut, puts = [], bumpedTo }: Fitting): number =>
  keys - leftOut.size + puts.filter(({ version, modRevision }) => version === 1n && modRevision <= bumpedTo).length;

const quotaIn = (spec: Spec): bigint | number => desiredQuotaOf(spec) ?? Infinity;

function demandBelowQuota({ spec, fetched }: Fitting, bytes: number): void {
  if (bytes < quotaIn(spec)) return;
  throw unfit(
    fetched,
    `its ${bytes} bytes fill the quota of ${quotaIn(spec)}`,
    `raise \`quota-backend-bytes\` in ${platformKeeps(spec, "settings") ? "every manifest of etcd" : "the cluster file"}`,
  );
}

/** @param data the directory of one member, of which a copy is started */
async function tryData(fitting: Fitting, data: string): Promise<Tried> {
  const { world, fetched, content, version, bumpedTo, v2Keys } = fitting;
  const begun = world.clock.elapsed();
  const scratch = await world.scratchEtcd(data, version, v2Keys === undefined ? [] : ["--enable-v2"]);
  const measuredMs = world.clock.elapsed() - begun;
  const failed = failsAs("E_SCRATCH_ETCD", "the restored data could not be read", fetched.title);
  try {
    const { revision } = await scratch.member.status(statusDeadlineMs).catch(failed);
    if (revision < bumpedTo) throw unfit(fetched, `etcd ${version} starts at revision ${revision}, not at ${bumpedTo}`);
    const keys = await countAt(scratch.member, bumpedTo, statusDeadlineMs).catch(failed);
    const expected = fetched.keys === undefined ? keys : keysAfterEdits(fetched.keys, fitting);
    if (keys !== expected) throw unfit(fetched, `etcd ${version} finds ${keys} of its ${expected} keys`);
    if (content.roots !== undefined) await tryLogin(scratch.member, fitting).catch(failed);
    return { keys, measuredMs };
  } finally {
    await scratch.stop();
  }
}

/** The users may be the backup's, so today's password may be wrong afterwards. */
async function tryLogin(member: Member, { spec: { login }, fetched, hasOtherUsers }: Fitting): Promise<void> {
  if (login?.user === undefined) return;
  const { name, password } = login.user;
  const change = { what: "authenticate", user: name, password: password.reveal() } as const;
  await member.auth.change(change, statusDeadlineMs).catch((error: unknown) => {
    if (etcdErrorName(asEtcdError(error)) !== "AuthFailed") throw error;
    if (hasOtherUsers === true)
      throw unfit(fetched, `the user ${name} has another password by now`, `give its present password${orOfBackup}`);
    const next =
      "change the user's password in the cluster to the one that it had when the backup was taken, or log in as another user with the role root";
    throw unfit(fetched, `the user ${name} has another password in it`, next);
  });
}

async function demandUsable({ spec, world, fetched, content, version, hasOtherUsers }: Fitting): Promise<void> {
  const { clusterVersion = version, roots } = content;
  if (compareVersions(clusterVersion, version) > 0) {
    const why = `it is of etcd ${lineOf(clusterVersion)}, and the cluster is to run ${version}`;
    const inFile = `write a \`version\` of ${lineOf(clusterVersion)} or later into the cluster file`;
    throw unfit(
      fetched,
      why,
      platformKeeps(spec, "versions")
        ? `let the members run etcd ${lineOf(clusterVersion)} or later, or choose an earlier backup`
        : inFile,
    );
  }
  if (roots === undefined) return;
  const user = spec.login?.user;
  const { cert } = (await (world.foundLogin ?? world.authority).storedClient()) ?? {};
  const hasCertificate = spec.tls === undefined ? cert !== undefined : spec.tls.anyClient !== true;
  // A token does not outlast the restore.
  if (user !== undefined && user.isToken !== true && roots.includes(user.name)) return;
  if (user === undefined && hasCertificate && roots.includes(commonNameIn(cert))) return;
  const ways = hasCertificate ? "a client certificate, or --user and a password" : "--user and a password";
  const next = `log in as one of the users ${roots.join(", ")}, with ${ways}${hasOtherUsers === true ? orOfBackup : ""}`;
  throw unfit(fetched, "it has authentication enabled, and quorate would not have the role root", next);
}
