/** `quorate log`: past runs, from the operator's records or from the hosts'. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { parseJournal } from "../../engine/apply/journal.ts";
import { log, runNamed, type Log } from "../../jobs/logs/log.ts";
import type { Journals } from "../../jobs/run/journals.ts";
import { accessTable, runLines, runsTable, summarizeRun } from "../../render/log-text.ts";
import { eventJson } from "../../render/run-json.ts";
import { logOrLogs } from "../parser/hints.ts";
import { declareSecrets, type SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { examples, notes, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface LogOptions extends SecretOptions {
  readonly hosts?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .argument("[run]", "name of one run, or its beginning")
      .option("--hosts", "read the hosts' records, which hold the runs of every operator");
    declareSecrets(command);
    examples(command, [
      ["quorate log", "all runs of this operator"],
      ["quorate log --hosts", "all runs of all operators, and who got access"],
      ["quorate log 2026-11-22T10", "one run, step by step"],
    ]);
    notes(command, `${logOrLogs}.`);
  },

  async run(session, [runName], options: LogOptions) {
    const context = contextOf(session, options);
    const all = await log(context, options);
    if (runName === undefined) return printLog(session, all);
    return printRun(session, await context.readSpec(), all.journals, runName);
  },
};

function printLog(session: Session, { journals, access }: Log): number {
  const runs = [...journals].map(([run, text]) => summarizeRun(run, parseJournal(text, run)));
  session.answer({ runs, access });
  session.print(...runsTable(runs, session.layout), ...accessTable(access, session.layout));
  return exit.done;
}

function printRun(session: Session, spec: Spec, journals: Journals, runName: string): number {
  const runs = [...journals.keys()];
  if (spec.members.some(({ name }) => name === runName) && !runs.some((one) => one.startsWith(runName)))
    throw new QuorateError("E_NO_RUN", `${runName} is a member, not a run`, { found: runName, next: logOrLogs });
  const run = runNamed(runs, runName);
  const events = parseJournal(journals.get(run) ?? "", run);
  for (const event of events) session.event(eventJson(event));
  session.print(...runLines(events, session.layout));
  return exit.done;
}
