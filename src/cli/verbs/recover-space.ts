/** `quorate recover-space`: compact, defragment, and only then disarm the NOSPACE alarm. */
import { byHand, quorate, unlessKept, withFile, withoutFile } from "../../base/errors/advice.ts";
import { recoverSpace } from "../../jobs/defrag/recover-space.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { declareConnection } from "../connection/flags.ts";
import { followChange } from "../follow-change.ts";
import { codeOf } from "../print-result.ts";
import { exit } from "../session.ts";
import { declareUpkeep, type UpkeepOptions } from "../upkeep-verb.ts";
import { examples, notes, revision, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface RecoverOptions extends UpkeepOptions {
  readonly keep?: bigint;
  readonly force?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .option("--keep <revisions>", "keep this many of the newest revisions (default: 0)", revision)
      .option("--force", "even if the members' version has known defragmentation bugs, or a disk lacks room");
    declareUpkeep(command, { pauses: true });
    declareConnection(command);
    examples(command, [
      ["quorate recover-space", "compact, defragment every member, disarm the alarm"],
      ["quorate recover-space --keep 1000", "and keep some history"],
    ]);
    notes(
      command,
      "Until then etcd rejects writes but serves reads and deletes.\nExit codes: 0 writable, 3 writable but nearly full, 1 failure.",
    );
  },

  async run(session, _args, options: RecoverOptions) {
    const context = contextOf(session, options);
    const result = await recoverSpace(context, { ...options, ...followChange(session, context, options) });
    if (result.nearlyFull === undefined) return codeOf(result);
    session.print(`${result.plan.cluster} is writable again.`);
    if (result.nearlyFull.length === 0) return exit.done;
    const names = result.nearlyFull.join(", ");
    const connection = await context.readConnection();
    const change = "export and delete keys, or raise quota-backend-bytes";
    const usual = [
      withFile(byHand`${change} in the cluster file and run ${quorate("up")}`),
      withoutFile(byHand`${change}`),
    ];
    const { next } = adviceFor(connection, unlessKept("settings", usual, change));
    session.warn(`! More than 80 % of the quota of ${names} is in use: ${next}.`);
    return exit.degraded;
  },
};
