/** Compares the cluster file with the one in the journal of this operator's last change. */
import type { Ledger } from "../../adapters/records/ledger.js";
import { QuorateErrors } from "../../base/errors/errors.js";
import type { ReadOptions } from "../../cluster-file/file-context.js";
import { parseFile } from "../../cluster-file/load.js";
import { resolveSpec } from "../../cluster-file/resolve/resolve.js";
import { checkShape } from "../../cluster-file/shape/check.js";
import type { Spec } from "../../cluster-file/spec.js";
import { parseJournal } from "../../engine/apply/journal.js";
import { deferredEdits } from "../../engine/plan/deferred-edits.js";
import { runsOn } from "../inspect/log.js";
import type { Survey } from "./survey.js";

/** Adds the notices of edits for which a plan has no step. */
export async function withDeferredEdits(surveyed: Survey, ledger: Ledger, env: ReadOptions["env"]): Promise<Survey> {
  const text = surveyed.formed === undefined ? undefined : await appliedText(surveyed, ledger);
  const before = text === undefined ? undefined : specOf(text, { file: surveyed.spec.file, env });
  return before === undefined ? surveyed : { ...surveyed, deferredEdits: deferredEdits(before, surveyed.spec) };
}

/** Where the hosts list runs, only these are read, since the records also have a journal of each scheduled backup. */
async function appliedText({ spec, observation }: Survey, ledger: Ledger): Promise<string | undefined> {
  const onHosts = new Set(spec.members.flatMap((member) => runsOn(member, observation.hosts[member.name])));
  const runs = (await ledger.runs()).filter((run) => onHosts.size === 0 || onHosts.has(run));
  for (const run of runs.toReversed()) {
    const [begun] = parseJournal(await ledger.read(run), run);
    if (begun?.type === "run-started" && ["running", "renewed"].includes(begun.plan.goal)) return begun.file;
  }
  return undefined;
}

/** The rules are not applied, since the files that the text names may be gone. @returns undefined if it is unreadable */
function specOf(text: string, options: ReadOptions): Spec | undefined {
  try {
    const { value, context, unread } = parseFile(text, options);
    const checked = checkShape(value);
    return unread.length === 0 && "file" in checked ? resolveSpec(checked.file, context).spec : undefined;
  } catch (error) {
    if (error instanceof QuorateErrors) return undefined;
    throw error;
  }
}
