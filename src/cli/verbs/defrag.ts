/** `quorate defrag`: defragment the members' database files. */
import { defrag } from "../../library/upkeep/defrag.js";
import { declareConnection } from "../connection/flags.js";
import { followChange } from "../follow-change.js";
import { printDone } from "../print-result.js";
import { declareUpkeep, type UpkeepOptions } from "../upkeep-verb.js";
import { examples, notes, type Verb } from "../verb.js";
import { contextOf } from "../world.js";

interface DefragOptions extends UpkeepOptions {
  readonly force?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command.option(
      "--force",
      "every member, even if little is free, its disk lacks room, or its version has known defragmentation bugs",
    );
    declareUpkeep(command, { pauses: true });
    declareConnection(command);
    examples(command, [
      ["quorate defrag", "members with much free space, one at a time, the leader last"],
      ["quorate defrag --force", "all members"],
      ["quorate defrag --endpoints 127.0.0.1:2379", "without a cluster file"],
    ]);
    notes(
      command,
      "A member is defragmented when over 45 % of its file is free, and the file is over 100 MiB or near its quota.",
    );
  },

  async run(session, _args, options: DefragOptions) {
    const context = contextOf(session, options);
    const result = await defrag(context, { ...options, ...followChange(session, context, options) });
    return printDone(session, result, `${result.plan.cluster} is defragmented.`);
  },
};
