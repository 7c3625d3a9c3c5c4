/** `quorate compact`: remove superseded revisions. */
import { compact, defaultKeep } from "../../jobs/defrag/compact.ts";
import { declareConnection } from "../connection/flags.ts";
import { followChange } from "../follow-change.ts";
import { printDone } from "../print-result.ts";
import { declareUpkeep, type UpkeepOptions } from "../upkeep-verb.ts";
import { examples, notes, revision, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface CompactOptions extends UpkeepOptions {
  readonly keep?: bigint;
  readonly revision?: bigint;
  readonly force?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .option("--keep <revisions>", `keep this many of the newest revisions (default: ${defaultKeep})`, revision)
      .option("--revision <revision>", "compact up to this revision, which can still be read", revision)
      .option(
        "--force",
        "even if the revision cannot be read; if it deletes and rewrites keys, their values can be lost",
      );
    declareUpkeep(command);
    declareConnection(command);
    examples(command, [
      ["quorate compact", "keep the newest 1000 revisions"],
      ["quorate compact --keep 0", "keep no history at all"],
      ["quorate compact --revision 81234", "up to there"],
      ["quorate compact --endpoints 127.0.0.1:2379", "without a cluster file"],
    ]);
    notes(command, "Database files do not become smaller: etcd reuses the space, and `quorate defrag` frees it.");
  },

  async run(session, _args, options: CompactOptions) {
    const context = contextOf(session, options);
    const result = await compact(context, { ...options, ...followChange(session, context, options) });
    return printDone(session, result, `The history of ${result.plan.cluster} is compacted.`);
  },
};
