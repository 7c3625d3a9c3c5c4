/** The table of hazards, applied to each member's version and to the new one. */
import { byHand, etcdctl, quorate, unlessKept, withFile, withoutFile } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { hazardNamed, hazardsOf, isNeverWritten, type Hazard } from "../../base/versions/hazards.ts";
import { lineAfter } from "../../base/versions/hops.ts";
import { compareVersions, lineOf, minorsApart, oldestFirst } from "../../base/versions/versions.ts";
import { withFreshLog } from "./change-settings.ts";
import type { Draft, SeenMember, SeenUpgrade } from "./check.ts";
import { namesOf, shownTarget, versionOf } from "./target.ts";

/** An upgrade that skips a minor version is not looked at any further. */
export function skippedMinor({ members, to }: SeenUpgrade): Draft | undefined {
  const [lowest = to] = oldestFirst(members.flatMap((member) => versionOf(member) ?? []));
  if (minorsApart(lowest, to) <= 1) return undefined;
  const { id, text } = hazardNamed("one-minor-at-a-time");
  const next = lineAfter(`${lineOf(lowest)}.0`, 1);
  const remedies = [byHand`go to ${next} first, which ${quorate("upgrade", "--check", "--to", next)} checks`];
  return { kind: "obstacle", id, members: [], what: text, remedies };
}

export function versionFindings(seen: SeenUpgrade): Draft[] {
  const byHazard = new Map<Hazard, SeenMember[]>();
  for (const member of seen.members)
    for (const hazard of hazardsFor(member, seen.to)) byHazard.set(hazard, [...(byHazard.get(hazard) ?? []), member]);
  return [...byHazard].flatMap(([hazard, members]) => findingOf(hazard, members, seen) ?? []);
}

/** @returns the patch that the members must run before the upgrade, if this hazard is such a gate */
const gateOf = ({ severity, running }: Hazard): string | undefined =>
  severity === "refuse" ? running?.[0]?.below : undefined;

export const needsPatchFirst = ({ members, to }: SeenUpgrade): boolean =>
  members.some((member) => hazardsFor(member, to).some((hazard) => gateOf(hazard) !== undefined));

function hazardsFor(member: SeenMember, to: string): Hazard[] {
  const known = versionOf(member);
  if (known === undefined) return [];
  if (minorsApart(known, to) === 0) return hazardsOf({ trigger: "patch", running: [known], target: to });
  // An unknown patch is reported as not seen, so only what applies to the newest one counts.
  const running = [member.version ?? `${lineOf(known)}.999`];
  const unwritten = isNeverWritten(running, member.database?.revision) ? [hazardNamed("never-written-on-3.4")] : [];
  return [...hazardsOf({ trigger: "upgrade", running, target: to }), ...unwritten];
}

function findingOf(hazard: Hazard, members: readonly SeenMember[], seen: SeenUpgrade): Draft | undefined {
  const { id, text, next } = hazard;
  const isBlocking = !seen.accepted.includes(id) || hazard.acceptable !== true;
  const finding: Draft = {
    kind: hazard.severity === "refuse" && isBlocking ? "obstacle" : "warning",
    id,
    members: [],
    what: text,
    remedies: [byHand`${next}`],
  };
  if (id === "old-log-entries-3.7") return withOldEntries(finding, members);
  const hasNoAuth = members.every(({ database }) => database?.isAuthEnabled === false);
  if (hazard.needsAuth === true && hasNoAuth) return undefined;
  if (id === "auth-across-3.5") {
    if (hasNoAuth) return undefined;
    const isEnabled = members.some(({ database }) => database?.isAuthEnabled === true);
    return { ...finding, kind: isEnabled && isBlocking ? "obstacle" : "warning", remedies: [withoutAuth] };
  }
  if (id === "never-written-on-3.4")
    return { ...finding, remedies: [byHand`write any key first, such as with ${etcdctl("put", "began", "3.4")}`] };
  if (hazard.version !== undefined) {
    const what = `etcd ${shownTarget(seen)}: ${text}`;
    return { ...finding, what, remedies: [byHand`upgrade to the newest patch of ${lineOf(seen.to)} instead`] };
  }
  const needed = gateOf(hazard);
  return needed === undefined
    ? finding
    : { ...finding, members: namesOf(members), remedies: [patchFirst(needed, seen)] };
}

const withoutAuth = byHand`run ${etcdctl("auth", "disable")}, and enable it again when the last member runs 3.5`;

function patchFirst(patch: string, { offered }: SeenUpgrade): Remedy {
  const line = lineOf(patch);
  const isOffered = offered?.some((one) => lineOf(one) === line && compareVersions(one, patch) >= 0) ?? true;
  const upgrade = quorate("upgrade", "--to", line);
  return unlessKept("newer version", [
    withFile(
      isOffered
        ? byHand`run ${upgrade}, which must reach ${patch} or later`
        : byHand`no source has etcd ${patch} or a later ${line}, so put such a release and the new version into one directory, name that as release.from in the cluster file, and check again`,
    ),
    withoutFile(byHand`move the members to etcd ${patch} or a later ${line} first, one at a time`),
  ]);
}

/** The table can only warn. A member's WAL shows whether it applies. */
function withOldEntries(finding: Draft, members: readonly SeenMember[]): Draft | undefined {
  const affected = members.filter(({ log }) => log !== undefined && log.oldEntries > 0);
  if (affected.length === 0) return members.every(({ log }) => log !== undefined) ? undefined : finding;
  const what = `${finding.what}, and the WAL has such entries`;
  return { ...finding, kind: "obstacle", members: namesOf(affected), what, remedies: withFreshLog(affected) };
}
