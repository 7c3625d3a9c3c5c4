/** `quorate drills`: the reports of past drills, from the operator's records. */
import { drills } from "../../jobs/drill/drills.ts";
import { drillLines, drillsTable } from "../../render/drill-text.ts";
import { runNamed } from "../../jobs/logs/log.ts";
import { declareWorkload } from "../connection/flags.ts";
import { forRepair } from "../connection/for-repair.ts";
import { declareHtml, DrillView, type DrillFiles } from "../drill-view.ts";
import { exit } from "../session.ts";
import { examples, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

export const verb: Verb = {
  declare(command) {
    command.argument("[run]", "name of one drill's run, or its beginning");
    declareWorkload(declareHtml(command));
    examples(command, [
      ["quorate drills", "all reports, newest first"],
      ["quorate drills 2026-11-22T10", "one report with its findings"],
      ["quorate drills 2026-11-22T10 --html report.html", "the same with its charts"],
    ]);
  },

  async run(given, [named], { html }: DrillFiles) {
    const session = await forRepair(given);
    const context = contextOf(session);
    const all = await drills(context);
    const runs = all.map(({ run }) => run);
    const one = named === undefined ? undefined : all[runs.indexOf(runNamed(runs, named))];
    const { name: cluster } = await context.readSpec();
    const shown = one === undefined ? all : [one];
    const view = await DrillView.open(session, cluster, { html });
    session.answer({ cluster, drills: shown });
    session.print(...(one === undefined ? drillsTable(all, session.layout) : drillLines(one, session.layout.width)));
    for (const drill of shown.toReversed()) view.add(drill);
    await view.writeFiles(true);
    return exit.done;
  },
};
