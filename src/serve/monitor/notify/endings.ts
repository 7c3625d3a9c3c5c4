/** What is said when an alert ends. That of a member also ends when the member leaves, which mends nothing of it. Pure. */
import type { StoredAction } from "../../../jobs/heal/stored.js";
import type { Alert, ClusterState } from "../state.js";
import { conditions } from "./conditions.js";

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
