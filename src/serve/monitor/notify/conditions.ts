/** What is worth a notification. Pure. */
import { diskTrouble } from "../../../engine/observe/disk-room.ts";
import { stopText } from "../../../engine/observe/stop-text.ts";
import type { Cause } from "../../../engine/observe/verdict.ts";
import { expiryLimits, type ExpiryLimit } from "../../../jobs/certs/expiry-limits.ts";
import { driftLine } from "../drift.ts";
import { entryLine } from "../heal/incidents.ts";
import { isOutage } from "../outage.ts";
import type { Alert, CertificateState, ClusterState, MemberState, RehearsalState } from "../state.ts";

/** A message: the condition holds. false: it does not. undefined: unknown, so an alert neither starts nor ends. */
export type Finding = string | false | undefined;

export interface Condition extends Pick<Alert, "severity" | "next"> {
  /** It tells of events: it starts and ends without delay, and each new message is sent. */
  readonly isOfEvents?: true;
  /** Its subject is the name of a member. */
  readonly isOfMember?: true;
  /** One finding for the cluster, or findings by subject. A subject that is left out no longer exists. */
  find(state: ClusterState, now: number): Finding | readonly (readonly [subject: string, Finding])[];
}

export const quotaShareLimit = 0.8;

const warning = (next: string, find: Condition["find"]): Condition => ({ severity: "warning", next, find });
const critical = (next: string, find: Condition["find"]): Condition => ({ severity: "critical", next, find });

const memberWarning = (next: string, find: Condition["find"]): Condition => ({
  ...warning(next, find),
  isOfMember: true,
});

const ofMembers =
  (find: (member: MemberState, now: number) => Finding): Condition["find"] =>
  ({ members, observed }, now) =>
    observed.api.stale ? undefined : members.map((member) => [member.name, find(member, now)]);

const ofCertificates =
  ({ shareLeft, daysLeft }: ExpiryLimit): Condition["find"] =>
  ({ certificates }, now) => {
    const isNear = ({ notBefore, notAfter }: CertificateState): boolean =>
      notAfter - now < Math.min((notAfter - notBefore) * shareLeft, daysLeft * 86_400_000);
    const near = certificates?.filter((one) => !one.revoked && isNear(one));
    if (near === undefined || near.length === 0) return near && false;
    const first = new Date(Math.min(...near.map(({ notAfter }) => notAfter))).toISOString();
    return `certificates expire, the first at ${first}: ${[...new Set(near.map(({ use }) => use))].join(", ")}`;
  };

const above = (value: number | undefined, limit: number | undefined, message: string): Finding =>
  value === undefined || limit === undefined ? undefined : value > limit && message;

/** @param member to add only the causes that affect this member */
function withCauses(message: string, verdict: ClusterState["verdict"], member?: string): string {
  return [message, ...causesIn(verdict, member).map(({ what }) => what)].join("; ");
}

const causesIn = (verdict: ClusterState["verdict"], member?: string): readonly Cause[] =>
  (verdict?.causes ?? []).filter(({ members }) => member === undefined || members.includes(member));

const ownRefusal = (verdict: ClusterState["verdict"]): Cause | undefined =>
  causesIn(verdict).find(({ id }) => id === "client-certificate");

/** The IDs of the causes that the message of an alert names. */
export function namedCauses(kind: string, subject: string, { verdict }: ClusterState): Pick<Alert, "named"> {
  const isOfAll = kind === "cluster-down" || kind === "cluster-unreachable";
  const causes = isOfAll ? causesIn(verdict) : kind === "member-down" ? causesIn(verdict, subject) : [];
  return { named: causes.length === 0 ? undefined : causes.map(({ id }) => id) };
}

function rehearsalFailure({ repair, isInconclusive, problems: [first] }: RehearsalState): string {
  const obstacle = [first?.member, first?.message].filter((part) => part !== undefined);
  return [
    `the last rehearsal of ${repair} ${isInconclusive === true ? "could not try everything" : "found an obstacle"}`,
    ...obstacle,
  ].join(": ");
}

/** By the command of a condition: the one to use where it needs hosts. */
const insteadOf: Readonly<Record<string, string>> = {
  "quorate plan": "quorate status",
  "quorate certs": "quorate advise",
  "quorate log": "quorate backups",
};

/** The command of a condition, as it works for this cluster. */
export const commandOf = ({ next }: Condition, { withoutHosts, flags = "" }: ClusterState): string =>
  withoutHosts === undefined ? `${next}${flags}` : `${insteadOf[next] ?? next}${withoutHosts.flags}`;

export const conditions: Readonly<Record<string, Condition>> = {
  "cluster-down": critical("quorate status", (state) => {
    if (state.health === "down") return withCauses(state.verdict?.summary ?? "no member serves", state.verdict);
    // Members that refuse a certificate are up, so the alert of an earlier outage must not stay for that.
    return state.health === "unknown" && ownRefusal(state.verdict) === undefined ? undefined : false;
  }),
  "cluster-unreachable": critical("quorate status", ({ health, verdict }) => {
    if (verdict?.unreachable === true) return withCauses(`${verdict.summary}; the cluster may serve others`, verdict);
    return health === "unknown" && ownRefusal(verdict) === undefined ? undefined : false;
  }),
  "own-certificate-refused": critical("quorate doctor", (state) => {
    const refusal = ownRefusal(state.verdict);
    if (refusal !== undefined)
      return `${refusal.what}; the cluster may serve others, but cannot be watched or backed up from here`;
    return state.observed.api.stale ? undefined : false;
  }),
  "member-down": memberWarning("quorate status", (state, now) =>
    // While the cluster is down, a message for each member would add nothing.
    isOutage(state)
      ? undefined
      : ofMembers(({ name, healthy, readOnly, why, unseen, stop }) => {
          if (unseen === "connected" || ownRefusal(state.verdict)?.members.includes(name) === true) return false;
          if (healthy === undefined) return undefined;
          if (stop !== undefined) return stopText(name, stop);
          // The alarm has its own alert.
          return !healthy && readOnly !== true && withCauses(`${name} is not healthy: ${why}`, state.verdict, name);
        })(state, now),
  ),
  "api-server-not-ready": memberWarning(
    "quorate status",
    ofMembers(({ name, healthy, apiServer }) => {
      if (apiServer === undefined) return undefined;
      // A member that is down takes its API server with it, and has its own alert.
      if (apiServer.ready === undefined || (!apiServer.ready && healthy !== true)) return undefined;
      return !apiServer.ready && `the API server of ${name} is not ready: ${apiServer.why}`;
    }),
  ),
  "node-fault": warning("quorate status", ({ verdict }) =>
    verdict?.causes
      .filter(({ id }) => id === "kubelet-stopped" || id === "second-manifest")
      .map(({ id, members, what }) => [`${id} ${members.join(" ")}`, what]),
  ),
  "member-behind": memberWarning(
    "quorate status",
    ofMembers(({ name, lag }) => above(lag, 5_000, `${name} is ${lag} entries behind`)),
  ),
  "learner-stuck": memberWarning(
    "quorate plan",
    ofMembers(({ name, learnerSince }, now) =>
      above(now - (learnerSince ?? now), 3_600_000, `${name} has been a learner for more than an hour`),
    ),
  ),
  alarm: critical("quorate advise", ({ alarms }) =>
    alarms?.map(({ member, kind }) => [kind, `${member} has raised the alarm ${kind}`]),
  ),
  "data-differs": critical("quorate hash-check", ({ hashes }) =>
    hashes === undefined || hashes.verdict === "open"
      ? undefined
      : hashes.verdict === "differ" && `the data of ${hashes.odd.join(", ") || "the members"} differs`,
  ),
  "database-full": memberWarning(
    "quorate advise",
    ofMembers(({ name, dbBytes, quotaBytes = Infinity }) =>
      above(dbBytes, quotaBytes * quotaShareLimit, `the database of ${name} has more than 80 % of its quota`),
    ),
  ),
  "disk-full": memberWarning(
    "quorate doctor",
    ofMembers(({ name, host }) => {
      if (host?.disks === undefined || host.disks.length === 0) return undefined;
      const troubles = host.disks.flatMap((disk) => diskTrouble(name, disk) ?? []);
      return troubles.length > 0 && troubles.join("; ");
    }),
  ),
  "host-unreachable": memberWarning(
    "quorate status",
    ofMembers(({ host }) => host && !host.reachable && host.error),
  ),
  "bad-version": memberWarning(
    "quorate advise",
    ofMembers(
      ({ name, version, versionVerdict }) =>
        versionVerdict && versionVerdict === "refused" && `${name} runs etcd ${version}, which has serious faults`,
    ),
  ),
  "certificate-due": warning("quorate certs", ofCertificates(expiryLimits.warning)),
  "certificate-expiring": critical("quorate certs", ofCertificates(expiryLimits.critical)),
  "client-outdated": warning("quorate status", ({ clients }) =>
    clients?.map(({ name, isCutOff, message }) => [name, !isCutOff && message]),
  ),
  "client-cut-off": critical("quorate status", ({ clients }) =>
    clients?.map(({ name, isCutOff, message }) => [name, isCutOff && message]),
  ),
  "plan-overdue": warning(
    "quorate plan",
    ({ drift }) => drift?.overdue && `the cluster differs from its file: ${driftLine(drift.plan)}`,
  ),
  "file-invalid": warning(
    "quorate plan",
    ({ file, fileProblems: [first] }) => first !== undefined && `${file} cannot be used: ${first.message}`,
  ),
  "not-observed": warning("quorate status", ({ observed, members, verdict }) =>
    Object.entries(observed).map(([source, { at, stale, error }]) => {
      // A refused certificate has its own alert.
      const hidden =
        source === "api" && ownRefusal(verdict) === undefined
          ? members.find(({ role, unseen }) => role === "unknown" && !unseen)
          : undefined;
      const denied = hidden?.why && withCauses(hidden.why, verdict, hidden.name);
      const why = error ?? denied ?? (at === undefined ? undefined : stale && "the last observation is too old");
      return [source, why && `the ${source} cannot be observed: ${why}`];
    }),
  ),
  "backup-overdue": critical("quorate backups", ({ backups, schedules, observed: { backups: read } }) => {
    const isFirst = schedules.some(({ job, running, last }) => job === "backup" && running && last === undefined);
    if (isFirst && backups?.latest === undefined) return undefined;
    if (backups?.overdue === true) return "a backup or its test restore is overdue";
    return read.stale || read.error !== undefined ? undefined : false;
  }),
  "backup-damaged": critical("quorate backups", ({ backups, observed: { backups: read } }) =>
    read.stale || read.error !== undefined
      ? undefined
      : (backups?.vaults ?? []).map(({ name, error }) => [name, error !== undefined && `${name}: ${error}`]),
  ),
  "archive-stopped": warning("quorate archive", ({ archive }) => {
    if (archive?.error !== undefined) return `the archive is not written: ${archive.error}`;
    return archive !== undefined && above(archive.lagMs, 300_000, "the archive is more than 5 minutes behind");
  }),
  "drill-violated": critical("quorate log", ({ drills }) => {
    const last = drills.find(({ verdict }) => verdict !== "inconclusive");
    return last && last.verdict === "violated" && `the last drill violated a guarantee: ${last.name}`;
  }),
  "rehearsal-failed": warning("quorate advise", ({ rehearsals }) =>
    // Where no rehearsal can run, none could end the alert.
    rehearsals?.last?.map((one) => [one.repair, rehearsals.canRun && !one.wouldWork && rehearsalFailure(one)]),
  ),
  healing: {
    ...warning("quorate doctor", ({ incidents: [newest] = [] }) => {
      const last = newest?.entries.findLast(({ kind, reason }) => kind !== "noticed" && reason.id !== "run");
      return newest?.ended !== undefined || last === undefined ? [] : [[newest?.member ?? "", entryLine(last)]];
    }),
    isOfEvents: true,
  },
  "spare-unusable": warning("quorate status", ({ healing }) =>
    (healing?.spares ?? []).map(({ name, why }) => [
      name,
      why !== undefined && `the spare ${name} is not usable: ${why}`,
    ]),
  ),
  "schedule-failed": warning("quorate log", ({ schedules, members }) =>
    members.length === 0
      ? undefined
      : schedules.map(({ job, last }) => [job, last?.ok === false && `the scheduled ${job} failed: ${last.message}`]),
  ),
};
