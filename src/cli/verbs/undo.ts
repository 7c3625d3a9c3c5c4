/** `quorate undo`: apply the cluster file from before a run, as a plan like any other. */
import { quorateText } from "../../base/errors/instructions.ts";
import { undo } from "../../jobs/up/undo.ts";
import type { JobEvent } from "../../jobs/events.ts";
import { unifiedDiff } from "../../render/diff.ts";
import { diffLines } from "../../render/diff-text.ts";
import { invocationOf } from "../connection/access.ts";
import { followChange } from "../follow-change.ts";
import { declarePlanning, type PlanningFlags } from "../planning-flags.ts";
import { printProof } from "../prove.ts";
import type { Session } from "../session.ts";
import { examples, notes, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface UndoOptions extends PlanningFlags {
  readonly yes?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .argument(
        "[run]",
        "name of a run in `quorate log`, or its beginning; default: the last one that changed the file",
      )
      .option("-y, --yes", "do not ask");
    declarePlanning(command);
    examples(command, [
      ["quorate undo", "undo the last change of the cluster file: show the plan, ask, apply it"],
      ["quorate log", "list all runs"],
      ["quorate undo 2026-11-22T10", "undo this run and all later ones"],
    ]);
    notes(
      command,
      "The plan keeps quorum as every plan does. It takes back edits of the cluster file, and no restore, recovery, new CA or revocation. What stays is reported first.",
    );
  },

  async run(session, [run], options: UndoOptions) {
    const context = contextOf(session, options);
    const following = followChange(session, context, { ...options, onEvent: (event) => printUndone(session, event) });
    return printProof(session, await undo(context, { ...options, ...following, run }));
  },
};

function printUndone(session: Session, event: JobEvent): void {
  if (event.type !== "undoing") return;
  const { undone, staying = [] } = event;
  if (undone.length > 0) session.print("Undoes:", ...undone.map(({ run, command }) => `  ${run}  ${command}`), "");
  for (const { run, command, text, next } of staying)
    session.warn(`! Not undone: ${text}.`, `  Run: ${run}  ${command}`, `  Next: ${next}.`, "");
  session.print(...diffLines(unifiedDiff(event.present, event.earlier), "  ", session.layout), "");
  if (event.usersStay) session.warn(...usersStay(session));
}

const usersStay = (session: Session): string[] => [
  "! The earlier file has no `auth`, so users, roles and authentication stay as they are.",
  `  To turn authentication off, write \`enabled: false\` under \`auth\` first, and run ${quorateText(invocationOf(session), "up")}.`,
];
