/** `quorate stop`: end every process; the data is kept. */
import { quorateText } from "../../base/errors/instructions.js";
import { stop } from "../../library/change/stop.js";
import { invocationOf } from "../connection/access.js";
import { followChange } from "../follow-change.js";
import { codeOf } from "../print-result.js";
import { declareUpkeep, type UpkeepOptions } from "../upkeep-verb.js";
import { examples, type Verb } from "../verb.js";
import { contextOf } from "../world.js";

export const verb: Verb = {
  declare(command) {
    declareUpkeep(command);
    examples(command, [
      ["quorate stop", "one member after the other, the leader last"],
      ["quorate up", "start them again"],
    ]);
  },

  async run(session, _args, options: UpkeepOptions) {
    const context = contextOf(session, options);
    const result = await stop(context, followChange(session, context, options));
    const { cluster } = result.plan;
    if (result.report?.outcome === "done")
      session.print(
        `Every member of ${cluster} is stopped. Its data is kept; ${quorateText(invocationOf(session), "up")} starts it again.`,
      );
    return codeOf(result);
  },
};
