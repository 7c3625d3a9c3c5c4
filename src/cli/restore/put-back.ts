/** `quorate keys restore` and `quorate keys undelete`: put chosen keys back into the running cluster. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { Deletion } from "../../data/undo/deletion-report.ts";
import { restoreKeys } from "../../jobs/keys/restore.ts";
import { printShortfall } from "../keys/deletion.ts";
import { withSourceNamed } from "../keys/from-option.ts";
import { printSnapshotNotes } from "../keys/snapshot-options.ts";
import { choiceOf, sourceOf, type SourceOptions } from "../keys/source.ts";
import { followKeys } from "../keys/write.ts";
import type { Session } from "../session.ts";
import { demandNamedCluster } from "../typed-name.ts";
import type { AccessFlags, JobFlags } from "./flags.ts";
import { accessIn, pick } from "./job.ts";

interface Flags
  extends
    AccessFlags,
    SourceOptions,
    Pick<JobFlags, "yes" | "dryRun" | "stealLock" | "exact" | "beforeDeletion" | "deletion"> {
  readonly name?: string;
  readonly toPrefix?: string;
  readonly deleteExtra?: boolean;
  readonly missingOnly?: boolean;
  readonly overwrite?: boolean;
  readonly dropLeases?: boolean;
}

export async function restore(session: Session, args: readonly string[], flags: Flags): Promise<number> {
  const names = args.length > 0 ? args : undefined;
  if (names === undefined && flags.prefix === undefined)
    throw new QuorateError("E_USAGE", "a key or --prefix is missing", {
      next: 'name the keys, or add --prefix PREFIX; the prefix "" chooses all keys',
    });
  if (names !== undefined && flags.prefix !== undefined)
    throw new QuorateError("E_USAGE", "name either keys or --prefix", {
      next: "leave out one of them; a backup is named with --from",
    });
  const named = withSourceNamed(flags, session.terminal.cwd);
  const { prefix = "", toPrefix, skipHashCheck, beforeDeletion } = flags;
  const consent = pick(flags, "yes", "dryRun", "stealLock", "name");
  const writing = pick(flags, "deleteExtra", "dropLeases", "missingOnly", "overwrite", "exact");
  const options = { ...accessIn(named), ...consent, ...writing, prefix, names, toPrefix };
  let deletions: readonly Deletion[] = [];
  const code = await followKeys(session, options, async (context, chosen) => {
    await demandNamedCluster(session, context, consent);
    return restoreKeys(context, {
      ...chosen,
      ...choiceOf(sourceOf(named)),
      skipHashCheck,
      beforeDeletion,
      deletions: flags.deletion,
      onEvent(event) {
        printSnapshotNotes(session, event);
        if (event.type === "deletions-found") deletions = event.chosen;
        return chosen.onEvent?.(event);
      },
    });
  });
  return printShortfall(session, code, deletions);
}

export const undelete = (session: Session, args: readonly string[], flags: Flags): Promise<number> =>
  restore(session, args, { ...flags, beforeDeletion: true });
