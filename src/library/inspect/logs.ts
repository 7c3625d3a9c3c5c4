import { journalsOfHosts, journalsOfOperator, memberLog, type Journals } from "../../use-cases/inspect/log.js";
import { demandMembers } from "../check-options.js";
import type { Context } from "../context.js";

export interface LogsOptions {
  /** Its name in the cluster file. */
  readonly member: string;
}

export interface JournalsOptions {
  /** Read the hosts' records, which hold the runs of every operator. */
  readonly hosts?: boolean | undefined;
}

/** The newest lines of a member's log, at most 200. */
export const logs = (context: Context, { member }: LogsOptions): Promise<readonly string[]> =>
  context.inWorld({}, (spec, world) => {
    demandMembers(spec, [member]);
    return memberLog(spec, world, member);
  });

/** The text of each run's journal, by the name of the run. */
export const journals = (context: Context, { hosts = false }: JournalsOptions = {}): Promise<Journals> =>
  context.inWorld({}, (spec, world) => (hosts ? journalsOfHosts(spec, world) : journalsOfOperator(world)));
