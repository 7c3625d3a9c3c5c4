/** The applied file of a cluster that has no record of it. The hosts' journals have each run's file, unsigned. */
import type { AppliedFile } from "../../../adapters/records/applied-file.ts";
import { QuorateErrors } from "../../../base/errors/errors.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { Fields } from "../../../cluster-file/text/fields.ts";
import type { Observation } from "../../../engine/observe/observation.ts";
import type { World } from "../../../world/world.ts";
import { applied, readJournals, runsOn } from "../journals.ts";
import { fieldsIn, noteSeen, type FileSite } from "./compare-file.ts";
import { afterApplying } from "./history.ts";

/** Journals are large. */
const mostRuns = 64;

/** This machine has had the files of its own runs, so it notes their changes as seen. */
export async function appliedByJournals(
  site: FileSite & { readonly world: Pick<World, "host"> },
  { hosts }: Observation,
): Promise<AppliedFile | undefined> {
  const { spec, world } = site;
  const runsOf = (member: MemberSpec): string[] => runsOn(member, hosts[member.name]).slice(-mostRuns);
  const own = await world.ledger.runs();
  let record: AppliedFile | undefined;
  let lastOwn: { readonly text: string; readonly record: AppliedFile } | undefined;
  for (const [run, journal] of await readJournals(spec, world, runsOf)) {
    const begun = applied(journal, run);
    const fields = begun?.file === undefined ? undefined : readableFields(begun.file, site);
    if (begun?.file === undefined || fields === undefined) continue;
    const { file: text, at, operator, machine } = begun;
    record = afterApplying(record, { text, fields }, { at, operator, machine });
    if (own.includes(run)) lastOwn = { text, record };
  }
  if (lastOwn !== undefined) await noteSeen(lastOwn.text, lastOwn.record, site);
  return record;
}

function readableFields(text: string, site: FileSite): Fields | undefined {
  try {
    return fieldsIn(text, site);
  } catch (error) {
    if (error instanceof QuorateErrors) return undefined;
    throw error;
  }
}
