/** `quorate doctor`: the cause of a fault, its evidence, and the repair. */
import { doctor, type DoctorOptions } from "../../library/inspect/doctor.js";
import { declareConnection, type ConnectionFlags } from "../connection/flags.js";
import { declareSecrets, type SecretOptions } from "../secrets.js";
import { exit } from "../session.js";
import { examples, type Verb } from "../verb.js";
import { contextOf } from "../world.js";

export const verb: Verb = {
  declare(command) {
    command.option("--bundle <file>", "save the evidence, without values and secrets");
    declareSecrets(command);
    declareConnection(command);
    examples(command, [["quorate doctor", "the cluster of the file, with its hosts"]]);
  },

  async run(session, _args, options: SecretOptions & ConnectionFlags & DoctorOptions) {
    const { diagnosis } = await doctor(contextOf(session, options), options);
    session.answer({ diagnosis });
    session.print(diagnosis.summary, ...diagnosis.findings.map(({ what, next }) => `${what}: ${next}`));
    return diagnosis.state === "healthy" ? exit.done : exit.degraded;
  },
};
