/** `quorate du`: where the bytes of a database are. */
import { Option } from "commander";
import { QuorateError } from "../../base/errors/errors.ts";
import { parseKey } from "../../data/keys/key-text.ts";
import type { DuOptions } from "../../jobs/keys/du.ts";
import { duOfFile } from "../../jobs/keys/read-file.ts";
import { usageJson, usageLines } from "../../render/usage-text.ts";
import { declareConnection } from "../connection/flags.ts";
import { followJob } from "../follow-job.ts";
import { declareObjects, objectChoiceOf, type ObjectOptions } from "../keys/object-options.ts";
import { declareSnapshot, printSnapshotNotes } from "../keys/snapshot-options.ts";
import { isLiving, living, type SourceOptions } from "../keys/source.ts";
import { exit } from "../session.ts";
import { declareVault, readerOf } from "../vault-options.ts";
import { examples, notes, numberOf, seconds, type Verb } from "../verb.ts";

interface DuFlags extends SourceOptions, ObjectOptions {
  readonly depth?: number;
  readonly top?: number;
  /** Seconds. */
  readonly watch?: number;
}

const wholeNumber = (least: number, most: number): ((text: string) => number) =>
  numberOf(`a whole number from ${least} to ${most}`, (n) => Number.isInteger(n) && n >= least && n <= most);

export const verb: Verb = {
  declare(command) {
    command
      .argument("[prefix]", "only the keys that begin with this")
      .option("--depth <number>", "group by this many parts between slashes; default: 2", wholeNumber(0, 100))
      .option("--top <number>", "rows of each list; default: 10", wholeNumber(1, 10_000))
      .option("--from <backup>", "read this backup, not the running cluster")
      .addOption(
        new Option("--watch <time>", "watch for this long, such as 30s, and show who writes what")
          .argParser(seconds)
          .conflicts(["from", "snapshot", "vault", "skipHashCheck", "checkHash"]),
      );
    declareObjects(command);
    declareSnapshot(command, { onlyLooks: true });
    declareVault(command);
    declareConnection(command);
    examples(command, [
      ["quorate du --snapshot a.db", "what fills a file, with its history"],
      ["quorate du --endpoints 10.0.0.1:2379", "the keys of a running cluster"],
      ["quorate du /registry/pods/ --from latest", "one prefix of a backup"],
      ["quorate du --namespace shop", "Kubernetes' objects by kind"],
      ["quorate du --watch 30s", "writes and requests per second"],
    ]);
    notes(
      command,
      "SIZE, KEYS: the keys that exist, with their values. WRITES: their versions.",
      "STORED, REVISIONS: all changes that are not compacted; not of a running cluster.",
    );
  },

  async run(session, [prefix = ""], options: DuFlags) {
    const { from = options.vault === undefined ? living : "latest", snapshot, skipHashCheck, depth, top } = options;
    const objects = objectChoiceOf(options);
    if (objects !== undefined && depth !== undefined)
      throw new QuorateError("E_USAGE", "objects are grouped by their kind", { next: "leave out --depth" });
    if (options.watch !== undefined) {
      const watching = { seconds: options.watch, prefix: parseKey(prefix), depth, top, objects };
      return (await import("../keys/activity.ts")).printActivity(session, options, watching);
    }
    const choice: DuOptions = {
      onEvent: followJob(session, (event) => printSnapshotNotes(session, event)).onEvent,
      backup: isLiving(from) ? undefined : from,
      skipHashCheck,
      quick: options.checkHash !== true,
      prefix: parseKey(prefix),
      depth,
      top,
      objects,
    };
    const usage =
      snapshot === undefined
        ? await (await import("../keys/cluster-source.ts")).duOfCluster(session, options, choice)
        : await duOfFile(readerOf(session, options), snapshot, choice);
    session.answer(usageJson(usage));
    session.print(...usageLines(usage, session.layout));
    return exit.done;
  },
};
