/** `quorate logs MEMBER`: the last lines of a member's log, from its host. */
import { memberLog } from "../../use-cases/inspect/log.js";
import { declareSecrets, type SecretOptions } from "../secrets.js";
import { exit } from "../session.js";
import { demandMembers, examples, type Verb } from "../verb.js";
import { inWorld } from "../world.js";

export const verb: Verb = {
  declare(command) {
    command.argument("<member>", "its name in the cluster file");
    declareSecrets(command);
    examples(command, [["quorate logs etcd2", "the newest lines, at most 200"]]);
  },

  run: (session, [name = ""], options: SecretOptions) =>
    inWorld(session, options, async (spec, world) => {
      demandMembers(spec, [name]);
      const lines = await memberLog(spec, world, name);
      session.answer({ member: name, lines });
      session.print(...lines);
      return exit.done;
    }),
};
