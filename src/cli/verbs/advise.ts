/** `quorate advise`: problems and risks of the cluster. */
import { isPressing } from "../../diagnosis/advise/advise.js";
import { adviceLines } from "../../render/advice-text.js";
import { adviceOf } from "../../use-cases/inspect/advise.js";
import { declareSecrets, type SecretOptions } from "../secrets.js";
import { exit } from "../session.js";
import { examples, notes, type Verb } from "../verb.js";
import { inWorld } from "../world.js";

export const verb: Verb = {
  declare(command) {
    declareSecrets(command);
    examples(command, [
      ["quorate advise", "each problem or risk with its reason, what to do, and a source"],
      ["quorate advise --json", "the same as data"],
    ]);
    notes(command, "Exit codes: 0 only notes, 3 something to do.");
  },

  async run(session, _args, options: SecretOptions) {
    return inWorld(session, options, async (spec, world) => {
      const all = await adviceOf(spec, world);
      session.answer({ cluster: spec.name, advice: all });
      session.print(...adviceLines(all, session.layout));
      return isPressing(all) ? exit.degraded : exit.done;
    });
  },
};
