/** `quorate advise`: problems and risks of the cluster. */
import { isPressing } from "../../engine/diagnosis/advice/advise.ts";
import { advise } from "../../jobs/advise/advise.ts";
import { adviceLines } from "../../render/advice-text.ts";
import { declareConnection, type ConnectionFlags } from "../connection/flags.ts";
import { declareSecrets, type SecretOptions } from "../secrets.ts";
import { exit } from "../session.ts";
import { examples, notes, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

export const verb: Verb = {
  declare(command) {
    declareSecrets(command);
    declareConnection(command);
    examples(command, [
      ["quorate advise", "each problem or risk with its reason, what to do, and a source"],
      ["quorate advise --endpoints 127.0.0.1:2379", "any etcd; leaves out what needs its hosts"],
      ["quorate advise --json", "the same as data"],
    ]);
    notes(command, "Exit codes: 0 only notes, 3 something to do.");
  },

  async run(session, _args, options: SecretOptions & ConnectionFlags) {
    const context = contextOf(session, options);
    const all = await advise(context);
    session.answer({ cluster: (await context.readConnection()).name, advice: all });
    session.print(...adviceLines(all, session.layout));
    return isPressing(all) ? exit.degraded : exit.done;
  },
};
