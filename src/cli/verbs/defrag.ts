/** `quorate defrag`: defragment the members' database files. */
import { declareUpkeep, runUpkeep, type UpkeepOptions } from "../upkeep-verb.js";
import { examples, notes, type Verb } from "../verb.js";

interface DefragOptions extends UpkeepOptions {
  readonly force?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command.option("--force", "every member, even if little is free or its version has known faults in this");
    declareUpkeep(command, { pauses: true });
    examples(command, [
      ["quorate defrag", "members with much free space, one at a time, the leader last"],
      ["quorate defrag --force", "all members"],
    ]);
    notes(command, "Much means: more than 45 % of a file that is larger than 100 MiB or near its quota.");
  },

  run: (session, _args, options: DefragOptions) =>
    runUpkeep(session, options, {
      goal: "defragmented",
      question: { force: options.force ?? false },
      consent: (cluster) => `Defragment ${cluster}? Each member is unavailable for a moment, one after the other.`,
    }),
};
