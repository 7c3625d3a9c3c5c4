import { parseSpec } from "../../cluster-file/load.ts";
import { demandCurrentFile } from "../../cluster-file/replacements.ts";
import { adviceFor, demandNotKept } from "../../platforms/of-cluster.ts";
import { earlierFile, wayBack } from "./way-back.ts";
import { obtainConsent } from "../run/consent.ts";
import type { Context } from "../connect/context.ts";
import { replaceClusterFile } from "../../cluster-file/write-file.ts";
import { applyQuestion, changeAndCheck } from "../run/change.ts";
import { planningOf, type Allowances, type ChangeOptions } from "../run/options.ts";
import { hasEnded, type ChangeResult } from "../run/result.ts";

export interface UndoOptions extends ChangeOptions, Allowances {
  /** The name of a run, or its beginning. Default: the last run that changed the cluster file. */
  readonly run?: string | undefined;
}

/** Apply the cluster file from before a run, and write it back. */
export async function undo(context: Context, options: UndoOptions = {}): Promise<ChangeResult> {
  const current = await context.readSpec();
  demandNotKept(current, "settings");
  demandCurrentFile(current);
  const way = await context.inWorld({}, (_spec, world) => wayBack(world, options.run ?? ""));
  const { undone, lasting = [] } = way;
  const present = (await context.readText()) ?? "";
  const earlier = earlierFile(way, present, context.file);
  const spec = parseSpec(earlier, { file: current.file, cwd: context.cwd, env: context.options.env });
  const usersStay = current.auth !== undefined && spec.auth === undefined;
  const staying = lasting.map(({ remedy, ...run }) => ({ ...run, ...adviceFor(current, remedy) }));
  options.onEvent?.({ type: "undoing", undone, staying, present, earlier, usersStay });
  const result = await context.inWorld({ spec, check: true, newPasswords: options.newPassword }, (_spec, world) => {
    const planning = planningOf(spec, options);
    const change = { spec, world, planning, rewrite: earlier, question: applyQuestion(spec) };
    return changeAndCheck(context, change, options);
  });
  // A run that was stopped before its first change leaves only the file to undo.
  if (hasEnded(result) && result.report === undefined && options.dryRun !== true && present !== earlier) {
    const text = `The cluster needs no change. Write the earlier cluster file of "${spec.name}" back?`;
    await obtainConsent(options, { cluster: spec.name, text, plan: result.plan, needsName: false });
    await replaceClusterFile(spec.file, earlier);
  }
  return result;
}
