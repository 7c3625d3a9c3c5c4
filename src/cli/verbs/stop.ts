/** `quorate stop [MEMBER]`: end every process, or that of one member; the data is kept. */
import { quorateText } from "../../base/errors/instructions.ts";
import { stop } from "../../jobs/up/stop.ts";
import { invocationOf } from "../connection/access.ts";
import { followChange } from "../follow-change.ts";
import { codeOf, printDone } from "../print-result.ts";
import { declareUpkeep, type UpkeepOptions } from "../upkeep-verb.ts";
import { examples, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

export const verb: Verb = {
  declare(command) {
    command.argument("[member]", "stop only this member, while the others go on serving");
    declareUpkeep(command);
    examples(command, [
      ["quorate stop", "one member after the other, the leader last"],
      ["quorate stop etcd2", "before work on its host; healing leaves it alone"],
      ["quorate up", "start them again"],
    ]);
  },

  async run(session, [member], options: UpkeepOptions) {
    const context = contextOf(session, options);
    const result = await stop(context, { ...followChange(session, context, options), member });
    const { cluster } = result.plan;
    const up = quorateText(invocationOf(session), "up");
    if (member !== undefined)
      return printDone(session, result, `${member} is stopped, and the other members serve. ${up} starts it again.`);
    if (result.report?.outcome === "done")
      session.print(`Every member of ${cluster} is stopped. Its data is kept; ${up} starts it again.`);
    return codeOf(result);
  },
};
