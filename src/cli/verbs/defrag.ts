/** `quorate defrag`: defragment the members' database files. */
import { InvalidArgumentError } from "commander";
import { expectedSize, formatSize, parseSize } from "../../cluster-file/quantities.ts";
import { usualThreshold } from "../../engine/observe/database.ts";
import { defrag, isFreePercent } from "../../jobs/defrag/defrag.ts";
import { declareConnection } from "../connection/flags.ts";
import { followChange } from "../follow-change.ts";
import { printDone } from "../print-result.ts";
import { declareUpkeep, type UpkeepOptions } from "../upkeep-verb.ts";
import { examples, notes, numberOf, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface DefragOptions extends UpkeepOptions {
  readonly force?: boolean;
  /** Per cent. */
  readonly freeAbove?: number;
  /** Bytes. */
  readonly sizeAbove?: number;
}

const percent = (text: string): number =>
  numberOf("a whole percentage from 0 to 99, for example 50", isFreePercent)(text.replace(/%$/, ""));

function size(text: string): number {
  const bytes = parseSize(text);
  if (bytes === undefined) throw new InvalidArgumentError(`Expected ${expectedSize(text)}.`);
  return bytes;
}

export const verb: Verb = {
  declare(command) {
    const { freePercent, sizeBytes } = usualThreshold;
    command
      .option("--free-above <percent>", `only files of which more is free (default: ${freePercent})`, percent)
      .option("--size-above <size>", `only files that are larger (default: ${formatSize(sizeBytes)})`, size);
    command.option(
      "--force",
      "every member, even if little is free, its disk lacks room, or its version has known defragmentation bugs",
    );
    declareUpkeep(command, { pauses: true });
    declareConnection(command);
    examples(command, [
      ["quorate defrag", "members with much free space, one at a time, the leader last"],
      ["quorate defrag --free-above 50 --size-above 100MB", "with a threshold of your own"],
      ["quorate defrag --force", "all members"],
      ["quorate defrag --endpoints 127.0.0.1:2379", "without a cluster file"],
    ]);
    notes(
      command,
      "A member is defragmented when its file exceeds both --free-above and --size-above. A file over 80 % of its " +
        "quota counts as large enough.",
    );
  },

  async run(session, _args, options: DefragOptions) {
    const context = contextOf(session, options);
    const threshold = { freeAbovePercent: options.freeAbove, sizeAboveBytes: options.sizeAbove };
    const result = await defrag(context, { ...options, ...threshold, ...followChange(session, context, options) });
    return printDone(session, result, `${result.plan.cluster} is defragmented.`);
  },
};
