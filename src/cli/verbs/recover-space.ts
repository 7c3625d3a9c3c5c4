/** `quorate recover-space`: compact, defragment, and only then disarm the NOSPACE alarm. */
import { isNearlyFull } from "../../engine/observe/database.js";
import { observeEndpoints } from "../../engine/observe/observe.js";
import { exit } from "../session.js";
import { declareUpkeep, runUpkeep, type UpkeepOptions } from "../upkeep-verb.js";
import { examples, notes, revision, type Verb } from "../verb.js";

interface RecoverOptions extends UpkeepOptions {
  readonly keep?: bigint;
  readonly force?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .option("--keep <revisions>", "keep so many of the newest revisions (default: 0)", revision)
      .option("--force", "even if the members' version has known faults in this");
    declareUpkeep(command, { pauses: true });
    examples(command, [
      ["quorate recover-space", "compact, defragment every member, disarm the alarm"],
      ["quorate recover-space --keep 1000", "and keep some history"],
    ]);
    notes(
      command,
      "Until then etcd rejects writes but serves reads and deletes.\nExit codes: 0 writable, 3 writable but nearly full, 1 failure.",
    );
  },

  run: (session, _args, options: RecoverOptions) =>
    runUpkeep(session, options, {
      goal: "writable",
      question: { keep: options.keep ?? 0n, force: options.force ?? false },
      consent: (cluster) => `Compact the whole history of ${cluster} and defragment it?`,
      async ended(spec, world, { report }) {
        if (report === undefined) return exit.done;
        session.print(`${spec.name} is writable again.`);
        const etcd = await observeEndpoints(spec, world);
        const close = spec.members.filter(({ name }) => {
          const endpoint = etcd[name];
          return endpoint?.state === "serving" && isNearlyFull(spec, endpoint.status);
        });
        if (close.length === 0) return exit.done;
        const names = close.map(({ name }) => name).join(", ");
        session.warn(
          `! More than 80 % of the quota of ${names} is in use: delete keys, or raise quota-backend-bytes in the file.`,
        );
        return exit.degraded;
      },
    }),
};
