/** `quorate restore --to-dir DIR`: data folders for those who start etcd themselves. */
import { Option, type Command } from "commander";
import { QuorateError } from "../base/errors/errors.js";
import { restoreToFolder } from "../library/files/restore-to-folder.js";
import { foldersJson, foldersLines } from "../render/folders-text.js";
import { followJob } from "./follow-job.js";
import type { RestoreOptions } from "./restore-cluster.js";
import { restoreView } from "./restore-view.js";
import { exit, type Session } from "./session.js";
import { collect } from "./verb.js";
import { contextOf } from "./world.js";

export interface ToFolderOptions extends RestoreOptions {
  readonly toFolder?: string;
  readonly initialCluster?: string;
  readonly initialClusterToken?: string;
  readonly name?: readonly string[];
}

const forClusters = ["undo", "anew", "dryRun", "fence", "skipHostChecks", "moveAside", "stealLock"];
const forKeys = ["intoLiving", "prefix", "deleteExtra", "dropLeases"];

export function declareToFolder(command: Command): void {
  const option = new Option(
    "--to-dir, --to-folder <path>",
    "write a data directory for each member there; nothing is started",
  );
  command
    .addOption(option.conflicts([...forClusters, ...forKeys]))
    .option("--initial-cluster <members>", "with --to-dir: NAME=PEER-URL,… of all members")
    .option(
      "--initial-cluster-token <token>",
      "with --to-dir: the token from which the IDs are made; default: a new one",
    )
    .option("--name <member>", "with --to-dir: only this member's directory; repeatable", collect);
}

/** Any of these options must keep the cluster of a cluster file from being replaced. */
export const choosesFolder = ({ toFolder, initialCluster, initialClusterToken, name }: ToFolderOptions): boolean =>
  (toFolder ?? initialCluster ?? initialClusterToken ?? name) !== undefined;

/** @returns the exit code */
export async function toFolder(session: Session, backup: string | undefined, flags: ToFolderOptions): Promise<number> {
  const { toFolder: folder, initialCluster } = flags;
  if (!folder || initialCluster === undefined)
    throw new QuorateError("E_USAGE", "writing data directories needs both --to-dir and --initial-cluster", {
      next: "name the members as for etcd: --initial-cluster a=https://a:2380,b=https://b:2380",
    });
  const restored = await restoreToFolder(contextOf(session, flags), {
    ...flags,
    ...followJob(session, restoreView(session, {})),
    backup,
    folder,
    initialCluster,
    names: flags.name,
  });
  session.event({ type: "restored-folders", ...foldersJson(restored) });
  session.print(...foldersLines(restored, session.layout));
  return exit.done;
}
