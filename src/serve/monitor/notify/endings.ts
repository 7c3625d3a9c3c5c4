/** What is said when an alert ends. That of a member also ends when the member leaves, which mends nothing of it. Pure. */
import type { StoredAction } from "../../../jobs/heal/stored.ts";
import type { Alert, ClusterState } from "../state.ts";
import { conditions } from "./conditions.ts";

/** @param actions of healing, oldest first @returns undefined when the problem itself is over */
export function departureOf(
  { kind, subject, since }: Alert,
  { members }: Pick<ClusterState, "members">,
  actions: readonly StoredAction[],
): string | undefined {
  if (conditions[kind]?.isOfMember !== true || subject === "") return undefined;
  if (members.some(({ name }) => name === subject)) return undefined;
  const isReplacement = ({ kind: action, member, endedAt = since }: StoredAction): boolean =>
    action === "replace" && member === subject && endedAt >= since;
  const { spare, ok } = actions.findLast(isReplacement) ?? {};
  if (spare === undefined) return `${subject} is no longer a member of the cluster`;
  if (ok === true) return `${subject} was replaced by the spare ${spare}`;
  return ok === false
    ? `${subject} was removed from the cluster, and the run that adds the spare ${spare} has failed`
    : `${subject} is being replaced by the spare ${spare}`;
}
