/** Says whether the next upgrade will work, whoever performs it. It changes nothing. */
import { chmod, copyFile, stat, truncate } from "node:fs/promises";
import { constants } from "node:fs";
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { digestBytes } from "../../base/files/snapshot-digest.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { FolderFiles } from "../../data/salvage/folder-files.ts";
import type { UpgradeCheck } from "../../engine/upgrade/check.ts";
import { restartExamination } from "../../engine/upgrade/restart.ts";
import { askedVersion } from "../../engine/upgrade/target.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import { askMembers, stopped, type AskedCluster } from "./check/ask-members.ts";
import { checkMembers, type Checking } from "./check/check-members.ts";
import type { MemberPlace, Subject } from "./check/subject.ts";
import { programToTry, versionsOnOffer } from "../../world/program-to-try.ts";
import { demandNotAborted } from "../run/change.ts";
import type { ClusterOptions, Context } from "../connect/context.ts";
import { withUnpacked } from "../connect/snapshot/unpacked.ts";
import { collectEvidence } from "../doctor/doctor.ts";
import { inPhase, progressOf, type JobOptions } from "../run/job.ts";
import { withPlaces } from "./check/open-places.ts";

export interface CheckUpgradeOptions extends JobOptions {
  /** An exact version, or a minor version such as "3.6". Default: the next minor version. */
  readonly to?: string | undefined;
  /** Data directories on this machine, of members whose places the cluster's access does not reach. */
  readonly dataDirs?: readonly string[] | undefined;
}

export interface CheckUpgradeOfFilesOptions
  extends CheckUpgradeOptions, Pick<ClusterOptions, "cwd" | "env" | "vaults"> {
  /** A snapshot or a database, also in a gz, zip or tar. */
  readonly snapshot?: string | undefined;
  readonly skipHashCheck?: boolean | undefined;
}

/** An obstacle is a result. @throws QuorateError E_USAGE, E_RELEASE_VERSION, E_NOT_SERVING, E_SNAPSHOT_FILE */
export async function checkUpgrade(context: Context, options: CheckUpgradeOptions = {}): Promise<UpgradeCheck> {
  const { env = process.env, sudoPassword } = context.options;
  const asked = options.to === undefined ? undefined : askedVersion(options.to);
  const directories = await directoriesOf(context.cwd, options);
  // First, since the copies burden the members, and the judges would see that.
  const evidence = await collectEvidence(context, { ...restartExamination, signal: options.signal });
  demandNotAborted(options);
  return context.inConnection((connection, world) =>
    inTransferPhase(options, () =>
      withPlaces(connection, { sudoPassword, cluster: world.cluster, containers: world.containers }, async (places) => {
        const cluster = await askMembers(connection, world, withDirectories(places, directories));
        demandOfCluster(directories, cluster);
        return checkMembers(cluster, { ...checkingOf(asked, options, env, connection), evidence });
      }),
    ),
  );
}

/**
 * The same for data directories or a snapshot. They show neither settings nor patches, so the verdict is never "ready".
 * @throws QuorateError E_USAGE, E_RELEASE_VERSION, E_SNAPSHOT_FILE
 */
export async function checkUpgradeOfFiles(options: CheckUpgradeOfFilesOptions): Promise<UpgradeCheck> {
  const { cwd = process.cwd(), env = process.env, snapshot, dataDirs = [] } = options;
  if ((snapshot === undefined) === (dataDirs.length === 0))
    throw new QuorateError("E_USAGE", "name either a snapshot or data directories");
  const checking = checkingOf(options.to === undefined ? undefined : askedVersion(options.to), options, env);
  const check = (subjects: readonly Subject[]): Promise<UpgradeCheck> =>
    inTransferPhase(options, () => checkMembers({ ...onlyFiles, subjects }, checking));
  if (snapshot === undefined) return check((await directoriesOf(cwd, options)).map(stopped));
  return withUnpacked({ cwd, options }, snapshot, options, async ({ file }) => {
    const bytes = (await stat(file)).size - digestBytes;
    async function save(to: string): Promise<void> {
      await copyFile(file, to, constants.COPYFILE_FICLONE);
      await chmod(to, 0o600);
      await truncate(to, bytes);
    }
    return check([{ seen: { name: snapshot }, database: { bytes, save } }]);
  });
}

const onlyFiles: Omit<AskedCluster, "subjects"> = {
  listed: undefined,
  site: { access: "files", quorateWords: [], members: [] },
  v2Access: { url: undefined, flags: [] },
};

function inTransferPhase<T>(options: JobOptions, work: () => Promise<T>): Promise<T> {
  return inPhase(options, "transfer", work).catch((error: unknown) => {
    demandNotAborted(options);
    throw error;
  });
}

function checkingOf(
  asked: string | undefined,
  options: JobOptions,
  env: NodeJS.ProcessEnv,
  connection?: Connection,
): Checking {
  const spec = connection && specBehind(connection);
  return {
    asked,
    accepted: spec?.etcd.accept ?? [],
    findOffers: spec && !platformKeeps(spec, "versions") ? () => versionsOnOffer(spec, env) : undefined,
    findProgram: (version) => programToTry(version, connection, env),
    onProgress: (what) => progressOf(options)?.(0, undefined, what),
    signal: options.signal,
  };
}

function directoriesOf(cwd: string, { dataDirs = [] }: CheckUpgradeOptions): Promise<MemberPlace[]> {
  return Promise.all(
    dataDirs.map(async (name) => {
      const refuse = (found: string): QuorateError =>
        new QuorateError("E_USAGE", `${name} is no data directory of a member that can be read`, {
          where: name,
          found,
          next: "name the directory that has member/wal and member/snap, as a user who may read it",
        });
      function asRefusal({ message }: Error): never {
        throw refuse(message);
      }
      const files = await FolderFiles.at(resolve(cwd, name)).catch(asRefusal);
      const identity = await files.identity().catch(asRefusal);
      if (identity === undefined) throw refuse("no WAL");
      return { name, id: identity.memberId, data: { files, identity } };
    }),
  );
}

/** A directory that was named takes the place of the files that were found, and leaves the settings. */
const withDirectories = (places: readonly MemberPlace[], directories: readonly MemberPlace[]): MemberPlace[] => [
  ...places.map((place) => ({ ...place, data: directories.find(({ id }) => id === place.id)?.data ?? place.data })),
  ...directories.filter(({ id }) => !places.some((place) => place.id === id)),
];

function demandOfCluster(directories: readonly MemberPlace[], { listed }: AskedCluster): void {
  const stranger = directories.find(({ id }) => listed?.some((member) => member.id === id) === false);
  if (stranger === undefined) return;
  throw new QuorateError(
    "E_USAGE",
    `${stranger.name} has the data of ${stranger.id}, which is no member of this cluster`,
    {
      next: "name the data directory of one of this cluster's members, or check this directory without naming a cluster",
    },
  );
}
