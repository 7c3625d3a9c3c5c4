/**
 * Makes the data of a cluster of one as `salvage` does, but the database stays on its host. There it is copied, and a
 * throw-away etcd loads the copy, which reads every page and key, and applies the entries that it lacks. Only a few
 * pages, these entries and the patches cross the link.
 */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import type { Host } from "../../adapters/host/host.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { workFolder } from "../../base/files/work-folder.ts";
import { isUnknownVersion } from "../../base/versions/policy.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import type { Coordination } from "../coordination/coordination.ts";
import { coordinationOfV2, v2KeysIn, v2StoreWithout } from "../coordination/old-data.ts";
import { signsOfPatroni } from "../coordination/patroni.ts";
import { databaseIn, makeDataFolder } from "./data-folder.ts";
import { snapFolder } from "./folders.ts";
import { contentOf, gatherV2Store, programIn, unappliedEntries, type Gathering } from "./gather.ts";
import { MemberFiles } from "./member-files.ts";
import type { DatabaseCopies, Salvaged, SalvageOrder, Workplace } from "./order.ts";
import { hasMissedAccess } from "./recovered-users.ts";
import { writeV3Replay } from "./replay.ts";
import { filesOf, makeAlone } from "./salvage.ts";
import { WorkCopy } from "./work-copy.ts";

export interface HostSalvage {
  readonly host: Host;
  readonly member: MemberSpec;
  readonly order: SalvageOrder;
  readonly workplace: Workplace;
  readonly kept?: DatabaseCopies | undefined;
  /** Gets the folder with etcd for this machine, which only keys of the v2 API need. */
  readonly programs: () => Promise<string>;
}

/** See `World.salvageOnHost`. */
export async function salvageOnHost(job: HostSalvage): Promise<Salvaged | undefined> {
  const { host, member, order, workplace, kept, programs } = job;
  // On this machine, an etcd that behaves in an unknown way is given up soon.
  if (order.database === undefined || order.mends === true || isUnknownVersion(order.version)) return undefined;
  const folder = await workFolder();
  const data = join(folder.path, "new");
  const files = new MemberFiles(host, member, kept);
  const gathering: Gathering = { files, order, program: programIn(programs, order.version), folder: folder.path };
  let copy: WorkCopy | undefined;
  async function remove(): Promise<void> {
    // The host removes the copy by itself when the connection has ended.
    await Promise.allSettled([copy?.remove()]);
    await folder.remove();
  }
  let made: Omit<Salvaged, "remove"> | undefined;
  try {
    await makeDataFolder(data);
    copy = await WorkCopy.open(host, workplace, join(snapFolder(member), order.database), data);
    made = copy && (await makeIn(copy, gathering, member, data));
  } catch (error) {
    // Whether the host or the data is at fault shows when the database is fetched.
    if (!(error instanceof QuorateError || error instanceof RangeError)) throw error;
  } finally {
    if (made === undefined) await remove();
  }
  return made && { ...made, remove };
}

/** @returns undefined when keys may have to be left out, for which all of them are read, or users amended */
async function makeIn(
  copy: WorkCopy,
  gathering: Gathering,
  member: MemberSpec,
  data: string,
): Promise<Omit<Salvaged, "remove"> | undefined> {
  const { order } = gathering;
  const outline = databaseIn(data);
  await copy.readOutline();
  const { consistentIndex, clusterVersion } = contentOf(outline);
  const [entries, hasNoSign] = await Promise.all([
    unappliedEntries(gathering, consistentIndex),
    order.setsBack === undefined || copy.hasNoMatch(signsOfPatroni),
  ]);
  if (order.setsBack !== undefined) {
    const anySign = new RegExp(signsOfPatroni.join("|"));
    const isInEntries = entries.some((one) => anySign.test(Buffer.from(one.data).toString("latin1")));
    if (isInEntries || !hasNoSign) return undefined;
  }
  await copy.replay(await writeV3Replay(data, order, clusterVersion, entries));
  await copy.readOutline();
  if (hasMissedAccess(outline, order)) return undefined;

  const v2 = await gatherV2Store(gathering);
  const coordination = order.setsBack && coordinationOfV2(v2KeysIn(v2), order.setsBack);
  const hasUnlistedLeases = coordination !== undefined && hasLeases(outline);
  if (hasUnlistedLeases && namesKeys(coordination)) return undefined;
  await makeAlone(data, member, order, coordination ? v2StoreWithout(v2, coordination) : v2);
  await copy.sendPatch();
  return {
    files: await filesOf(data, true, outline),
    workCopy: { directory: copy.directory, length: (await stat(outline)).size },
    ...(hasUnlistedLeases ? { hasUnlistedLeases } : { coordination }),
    isSound: true,
    // The throw-away etcd has run on this database already.
    tryOut: async () => undefined,
  };
}

const hasLeases = (outline: string): boolean =>
  withBoltFile(outline, (file) => file.entries("lease").next().done !== true);

/** The plan has to name these keys, and can do so only beside a true count of the leased ones. */
const namesKeys = ({ leftOut, keptByExact, definitions = [] }: Coordination): boolean =>
  leftOut.length + keptByExact.length + definitions.length > 0;
