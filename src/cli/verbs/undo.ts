/** `quorate undo`: apply the cluster file from before a run, as a plan like any other. */
import { readFile } from "node:fs/promises";
import { readSpec } from "../../cluster-file/load.js";
import { unifiedDiff } from "../../render/diff.js";
import { wayBack } from "../../use-cases/change/undo.js";
import { demandConsent } from "../ask.js";
import { planAndApply } from "../plan-and-apply.js";
import { declarePlanning, planningOf, type PlanningFlags } from "../planning-flags.js";
import { prove } from "../prove.js";
import { examples, notes, type Verb } from "../verb.js";
import { inWorld } from "../world.js";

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
    notes(command, "The plan keeps quorum as every plan does. What cannot be undone is reported first.");
  },

  async run(session, [runName = ""], options: UndoOptions) {
    const { current, past, undone } = await inWorld(session, options, async (now, world) => ({
      current: now,
      ...(await wayBack(world, runName)),
    }));
    const { cwd, env } = session.terminal;
    const { spec } = readSpec(past.file, { file: current.file, cwd, env });
    session.print("Undoes:", ...undone.map(({ run, command }) => `  ${run}  ${command}`), "");
    session.print(...unifiedDiff(await readFile(current.file, "utf8"), past.file).map((line) => `  ${line}`), "");
    if (current.auth !== undefined && spec.auth === undefined) session.warn(...usersStay);
    return inWorld(session, { ...options, judge: true, spec }, async (_spec, world) => {
      const { code } = await planAndApply(session, spec, world, {
        ...{ goal: "running", planning: planningOf(spec, options), file: past.file },
        consent: ({ cluster }) => demandConsent(session, `Apply this plan to cluster "${cluster}"?`, options),
      });
      return prove(session, spec, world, code);
    });
  },
};

const usersStay = [
  "! The earlier file has no `auth`, so users, roles and authentication stay as they are.",
  "  To turn authentication off, write `enabled: false` under `auth` first, and run `quorate up`.",
];
