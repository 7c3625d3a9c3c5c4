/** `quorate compact`: remove superseded revisions. */
import { QuorateError } from "../../base/errors/errors.js";
import { declareUpkeep, runUpkeep, type UpkeepOptions } from "../upkeep-verb.js";
import { examples, notes, revision, type Verb } from "../verb.js";

interface CompactOptions extends UpkeepOptions {
  readonly keep?: bigint;
  readonly revision?: bigint;
}

/** Enough for watchers that were disconnected for a moment to resume. */
const defaultKeep = 1000n;

export const verb: Verb = {
  declare(command) {
    command
      .option("--keep <revisions>", `keep so many of the newest revisions (default: ${defaultKeep})`, revision)
      .option("--revision <revision>", "compact up to this revision, which can still be read", revision);
    declareUpkeep(command);
    examples(command, [
      ["quorate compact", "keep the newest 1000 revisions"],
      ["quorate compact --keep 0", "keep no history at all"],
      ["quorate compact --revision 81234", "up to there"],
    ]);
    notes(command, "Database files do not become smaller: etcd reuses the space, and `quorate defrag` frees it.");
  },

  async run(session, _args, { keep, revision: upTo, ...options }: CompactOptions) {
    if (keep !== undefined && upTo !== undefined)
      throw new QuorateError("E_USAGE", "--keep and --revision exclude each other");
    return runUpkeep(session, options, {
      goal: "compacted",
      question: upTo === undefined ? { keep: keep ?? defaultKeep } : { revision: upTo },
      consent: (cluster) => `Compact the history of ${cluster}? It can no longer be read or watched.`,
    });
  },
};
