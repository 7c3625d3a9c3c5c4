/** What would keep a member from starting again after a repair has stopped it and moved its data. Pure. */
import { protectedFolders } from "../../../adapters/host/quote.js";
import { dataFolderOf, valueOf, walFolderOf, type DiscoveredMember } from "../discovery/discovered-member.js";
import { afterMove } from "../../../cluster-file/data-obstacle.js";

export interface LayoutFault {
  /** A clause about the member. */
  readonly what: string;
  readonly next: string;
}

const again = "and run the same command again";

export function faultOfSettings({
  configurationFault,
  flags,
  written,
  moved,
}: DiscoveredMember): LayoutFault | undefined {
  if (configurationFault !== undefined)
    return { what: `${configurationFault.path} ${configurationFault.what}`, next: `correct that file, ${again}` };
  if (valueOf(written ?? flags, "force-new-cluster") === "true")
    return {
      what: "with force-new-cluster in its settings, each start makes it a cluster of its own",
      next: `remove that setting, ${again}`,
    };
  return moved === undefined ? undefined : { what: moved, next: `${afterMove}, ${again}` };
}

const isWithin = (path: string, directory: string): boolean => `${path}/`.startsWith(`${directory}/`);

/**
 * A repair sets aside `member` in the data directory, and all that is in the WAL directory.
 * @param data and `walDir`: with links resolved
 */
export function faultOfDirectories(found: DiscoveredMember, data: string, walDir?: string): LayoutFault | undefined {
  const { flags, sources, binary } = found;
  const shared = [data, walDir].find((path) => path !== undefined && protectedFolders.has(path));
  if (shared !== undefined)
    return { what: `its data is directly in ${shared}`, next: `move it to a directory of its own, ${again}` };
  if (walDir !== undefined && isWithin(data, walDir))
    return {
      what: `its data directory ${data} lies in its WAL directory ${walDir}`,
      next: `stop it, move the WAL to ${data}/member/wal, remove wal-dir from its settings, ${again}`,
    };
  const ofFlags = Object.entries(flags).flatMap(([name, { value }]) => (name.endsWith("-file") ? [value] : []));
  const ofData = [data, dataFolderOf(flags) ?? data].map((path) => `${path}/member`);
  const directories = [...ofData, walDir, walFolderOf(flags)].filter((path) => path !== undefined);
  const needed = [...sources, ...ofFlags, binary ?? ""].find((path) => directories.some((one) => isWithin(path, one)));
  if (needed === undefined) return undefined;
  return { what: `it needs ${needed}, which is in the directory of its data`, next: `move that file out, ${again}` };
}
