/** `quorate hash-check`: compare the members' data. */
import { specBehind } from "../../cluster-file/connection.ts";
import { hashCheck } from "../../jobs/status/hash-check.ts";
import { hashJson, hashLines } from "../../render/hash-lines.ts";
import { declareConnection, type ConnectionFlags } from "../connection/flags.ts";
import { exit } from "../session.ts";
import { examples, notes, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

export const verb: Verb = {
  declare(command) {
    declareConnection(command);
    examples(command, [
      ["quorate hash-check", "hash every member's keys at one revision, and name the member that differs"],
      ["quorate hash-check --json", "the same as data"],
    ]);
    notes(command, "Exit codes: 0 all members have the same data, 3 they differ, 1 not all members could be compared.");
  },

  async run(session, _args, options: ConnectionFlags) {
    const context = contextOf(session, options);
    const compared = await hashCheck(context);
    const connection = await context.readConnection();
    const hasHosts = specBehind(connection) !== undefined;
    session.answer(hashJson(connection.name, compared));
    session[compared.verdict === "equal" ? "print" : "note"](
      ...hashLines(compared, session.layout.width, connection, hasHosts),
    );
    return { equal: exit.done, differ: exit.degraded, open: exit.trouble }[compared.verdict];
  },
};
