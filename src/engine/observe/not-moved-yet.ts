/** Only `quorate up` moves data. Anything else would look for it in the directories of the cluster file. Pure. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { Instructions } from "../../base/errors/remedy.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { walOf } from "./data-layout.ts";
import type { DataMove, MemberFacts } from "./facts.ts";

interface PendingMove extends Partial<Instructions> {
  readonly code: "E_UNFINISHED" | "E_DATA_ELSEWHERE";
  readonly member: string;
  readonly message: string;
}

export function notMovedYet(spec: Spec, { name, paths }: MemberSpec, { from, unfinished }: DataMove): PendingMove {
  if (unfinished !== undefined) {
    const message = `a move of the files of ${name} was interrupted, and its unit starts nothing until that is settled`;
    const remedy = byHand`run ${quorate("up")}, which continues it`;
    return { code: "E_UNFINISHED", member: name, message, ...adviceFor(spec, remedy) };
  }
  const message =
    from.data === paths.data
      ? `the cluster file has the WAL of ${name} in ${walOf(paths)}, and it is still in ${walOf(from)}`
      : `the cluster file has the data of ${name} in ${paths.data}, and it is still in ${from.data}`;
  const remedy = byHand`run ${quorate("up")} first, which moves it; or put \`paths.data\` and \`paths.wal\` back as they were`;
  return { code: "E_DATA_ELSEWHERE", member: name, message, ...adviceFor(spec, remedy) };
}

/** Nothing in the directories of the cluster file would start the member, so giving its data up ends a move too. */
export const lacksStartableData = ({ process, data, move }: MemberFacts): boolean =>
  process !== "up" && (data !== "ours" || move?.lacksDatabase === true);
