/** `quorate log`: the journals of past runs. */
import { readCache } from "../../adapters/records/shared/cache.ts";
import type { AccessEntry } from "../../adapters/records/shared/shared-records.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { pullRecords } from "../../engine/apply/exchange-records.ts";
import type { Context } from "../connect/context.ts";
import { journalsOfHosts, journalsOfOperator, type Journals } from "../run/journals.ts";
import { warnOfCaChange } from "../run/missed-ca-change.ts";

export interface JournalsOptions {
  /** Read the hosts' records, which hold the runs of every operator. */
  readonly hosts?: boolean | undefined;
}

/** The text of each run's journal, by the name of the run. */
export const journals = (context: Context, { hosts = false }: JournalsOptions = {}): Promise<Journals> =>
  log(context, { hosts }).then((found) => found.journals);

export interface Log {
  readonly journals: Journals;
  /** Who has issued, revoked or exported what, oldest first. */
  readonly access: readonly AccessEntry[];
}

/** The journals, and the access log as this machine knows it; with `hosts`, after it has read theirs. */
export const log = (context: Context, { hosts = false }: JournalsOptions = {}): Promise<Log> =>
  context.inWorld({}, async (spec, world) => {
    const [found] = await Promise.all([
      hosts ? journalsOfHosts(spec, world) : journalsOfOperator(world),
      hosts && pullRecords({ spec, world }),
    ]);
    warnOfCaChange({ spec, world });
    return { journals: found, access: readCache(spec).access };
  });

/** Find a run by its name or the beginning of it. @throws QuorateError E_NO_RUN unless exactly one run matches */
export function runNamed(names: readonly string[], runName: string): string {
  const matching = names.filter((name) => name.startsWith(runName));
  const [name] = matching;
  if (name === undefined)
    throw new QuorateError("E_NO_RUN", `there is no run ${runName}`.trimEnd(), { found: runName });
  if (matching.length === 1) return name;
  const expected = `one of ${matching.join(", ")}`;
  throw new QuorateError("E_NO_RUN", `${matching.length} runs begin with ${runName}`, { found: runName, expected });
}
