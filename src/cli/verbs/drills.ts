/** `quorate drills`: the reports of past drills, from the operator's records. */
import { drills } from "../../library/inspect/drills.js";
import { drillLines, drillsTable } from "../../render/drill-text.js";
import { runNamed } from "../../use-cases/inspect/log.js";
import { exit } from "../session.js";
import { examples, type Verb } from "../verb.js";
import { contextOf } from "../world.js";

export const verb: Verb = {
  declare(command) {
    command.argument("[run]", "name of one drill's run, or its beginning");
    examples(command, [
      ["quorate drills", "all reports, newest first"],
      ["quorate drills 2026-11-22T10", "one report with its findings"],
    ]);
  },

  async run(session, [named]) {
    const context = contextOf(session);
    const all = await drills(context);
    const runs = all.map(({ run }) => run);
    const one = named === undefined ? undefined : all[runs.indexOf(runNamed(runs, named))];
    session.answer({ cluster: (await context.readSpec()).name, drills: one === undefined ? all : [one] });
    session.print(...(one === undefined ? drillsTable(all, session.layout) : drillLines(one, session.layout.width)));
    return exit.done;
  },
};
