/** `quorate logs MEMBER`: the last lines of a member's log, from its host. */
import { logs } from "../../library/inspect/logs.js";
import { declareSecrets, type SecretOptions } from "../secrets.js";
import { exit } from "../session.js";
import { examples, type Verb } from "../verb.js";
import { contextOf } from "../world.js";

export const verb: Verb = {
  declare(command) {
    command.argument("<member>", "its name in the cluster file");
    declareSecrets(command);
    examples(command, [["quorate logs etcd2", "the newest lines, at most 200"]]);
  },

  async run(session, [member = ""], options: SecretOptions) {
    const lines = await logs(contextOf(session, options), { member });
    session.answer({ member, lines });
    session.print(...lines);
    return exit.done;
  },
};
