/** What the start of the new version has shown that no rule has found. */
import { byHand, namesText } from "../../base/errors/advice.ts";
import { withFreshLog } from "./change-settings.ts";
import type { Draft, SeenMember, SeenUpgrade } from "./check.ts";
import { expectedMembers } from "./members.ts";

/** Findings about the data. A trial fails on them too, and shows the next fault only when they are gone. */
const ofData = ["v2-content", "v2-api", "v2-requests", "stored-members", "old-log-entries-3.7", "downgrade-open"];

export function trialFindings(seen: SeenUpgrade, found: readonly Draft[]): Draft[] {
  if (found.some(({ id, kind }) => kind === "obstacle" && ofData.includes(id))) return [];
  const byText = new Map<string, SeenMember[]>();
  for (const member of seen.members) {
    const text = faultOf(seen, member);
    if (text !== undefined) byText.set(text, [...(byText.get(text) ?? []), member]);
  }
  return [...byText].map(([what, members]) => ({
    kind: "obstacle",
    id: "trial-failed",
    members: members.map(({ name }) => name),
    what,
    remedies: [
      { ...byHand`correct that setting`, if: "etcd names a setting" },
      ...withFreshLog(members).map((remedy) => ({ ...remedy, otherwise: true as const })),
    ],
  }));
}

function faultOf(seen: SeenUpgrade, member: SeenMember): string | undefined {
  const { trial } = member;
  if (trial?.kind === "failed") return `on a copy of the data, ${trial.reason}`;
  const expected = expectedMembers(seen, member)?.map(({ id }) => id);
  if (trial?.kind !== "started" || expected === undefined) return undefined;
  const has = trial.memberIds.toSorted();
  if (has.join() === expected.toSorted().join()) return undefined;
  return `on a copy of the data, etcd ${seen.to} starts with other members than the cluster has: ${namesText(has)}`;
}
