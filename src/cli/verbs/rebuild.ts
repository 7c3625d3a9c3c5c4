/** `quorate rebuild MEMBER`: replace wrong or broken data of a member by that of the others. */
import { compareHashes } from "../../engine/observe/hashes.js";
import { hashJson, hashLines } from "../../render/hash-lines.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { World } from "../../world/world.js";
import { exit, type Session } from "../session.js";
import { declareUpkeep, runUpkeep, type UpkeepOptions } from "../upkeep-verb.js";
import { examples, notes, type Verb } from "../verb.js";

interface RebuildOptions extends UpkeepOptions {
  readonly force?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .argument("<member>", "its name in the cluster file")
      .option("--force", "even if its data is not known to be wrong");
    declareUpkeep(command);
    examples(command, [
      ["quorate rebuild etcd2", "remove it, keep its data under another name, add it again"],
      ["quorate hash-check", "find out which member it is"],
    ]);
    notes(
      command,
      "It needs a reason: a CORRUPT alarm, a different hash, or a member that does not serve. The others must agree on their data.",
    );
  },

  run: (session, [member = ""], options: RebuildOptions) =>
    runUpkeep(session, options, {
      goal: "rebuilt",
      question: { rebuild: member, force: options.force ?? false },
      consent: (cluster) => `Remove ${member} from ${cluster} and add it again, empty?`,
      ended: async (spec, world, { report }) => (report === undefined ? undefined : compare(session, spec, world)),
    }),
};

/** @returns the exit code: 0 only when all members are known to have the same data */
export async function compare(session: Session, spec: Spec, world: World): Promise<number> {
  const compared = await compareHashes(spec, world.cluster, world.clock);
  session.event({ type: "hashes", ...hashJson(spec.name, compared) });
  session.print("", ...hashLines(compared));
  return compared.verdict === "equal" ? exit.done : exit.degraded;
}
