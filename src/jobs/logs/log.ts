/** `quorate log`: the journals of past runs. */
import { QuorateError } from "../../base/errors/errors.js";
import type { Context } from "../connect/context.js";
import { journalsOfHosts, journalsOfOperator, type Journals } from "../run/journals.js";

export interface JournalsOptions {
  /** Read the hosts' records, which hold the runs of every operator. */
  readonly hosts?: boolean | undefined;
}

/** The text of each run's journal, by the name of the run. */
export const journals = (context: Context, { hosts = false }: JournalsOptions = {}): Promise<Journals> =>
  context.inWorld({}, (spec, world) => (hosts ? journalsOfHosts(spec, world) : journalsOfOperator(world)));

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
