/** `quorate restart MEMBER…`: restart members that run, without any change. */
import { QuorateError } from "../../base/errors/errors.ts";
import { restart } from "../../jobs/up/restart.ts";
import { followChange } from "../follow-change.ts";
import { printDone } from "../print-result.ts";
import { declareUpkeep, type UpkeepOptions } from "../upkeep-verb.ts";
import { examples, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

export const verb: Verb = {
  declare(command) {
    command.argument("[member...]", "their names in the cluster file").option("--all", "restart every member");
    declareUpkeep(command, { pauses: true });
    examples(command, [
      ["quorate restart etcd2", "with the unit and settings that it has; `quorate up` applies new ones"],
      ["quorate restart --all", "one after the other, the leader last"],
    ]);
  },

  async run(session, named, options: UpkeepOptions & { readonly all?: boolean }) {
    const { all = false } = options;
    if (all ? named.length > 0 : named.length === 0)
      throw new QuorateError("E_USAGE", "give either the names of members or --all");
    const context = contextOf(session, options);
    const members = all ? (await context.readSpec()).members.map(({ name }) => name) : named;
    const result = await restart(context, { ...options, ...followChange(session, context, options), members });
    return printDone(session, result, `The restart of ${result.plan.cluster} is done.`);
  },
};
