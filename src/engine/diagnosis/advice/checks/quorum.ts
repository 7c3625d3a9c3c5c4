/** The number of members, and whether they serve, follow one leader and have caught up. */
import { count } from "../../../../base/errors/count.ts";
import { byHand, joined, quorate, unlessKept, withFile, withoutFile } from "../../../../base/errors/advice.ts";
import { judgeNamed } from "../../judges/every-judge.ts";
import { quorumOf } from "../../../observe/quorum.ts";
import { adviseIf, hasHosts, ofMembers, type Check, type Draft } from "../advice.ts";
import type { AdvisedCluster, AdvisedMember } from "../input.ts";
import { highest, lagOf } from "../../../observe/observation.ts";

const faq = "etcd.io/docs, faq";
const health = "etcd.io/docs, op-guide/monitoring";
/** Log entries that a member may be behind. A few hundred are usual under load. */
const lagTolerated = 5_000n;

export const quorumAndMembers: Check = (cluster) => [
  size(cluster),
  ...adviseIf(cluster, ({ api, silence, unseen }) => api === "unknown" && (silence ?? unseen) === undefined, {
    id: "not-asked",
    severity: "warn",
    what: "could not be asked for its status",
    why: "there is no client certificate here yet, so most of what could be wrong is unknown",
    do: [
      byHand`create the cluster with ${quorate("up")}; if it exists already, import its state file from the machine that created it`,
    ],
    source: "quorate",
  }),
  ...absent(cluster),
  ...adviseIf(cluster, ({ api, silence }) => api === "unknown" && silence !== undefined, {
    id: "not-told",
    severity: "warn",
    what: ({ silence }) => `does not report its status: ${silence}`,
    why: "authentication is on, and newer versions report alarms, sizes and the leader only to the role root",
    do: hasHosts(cluster)
      ? "use a certificate whose user has the role root"
      : (cluster.verdict?.next ?? "log in as a user with the role root"),
    source: "tried on etcd 3.4.23 and 3.5.30",
  }),
  agreement(cluster),
  ...despiteAnswers(cluster),
  ...adviseIf(cluster, ({ status }) => status?.isLearner === true, {
    id: "learner-left",
    severity: "warn",
    what: "is a learner and has no vote",
    why: "a learner adds no tolerance, and there can be no second one beside it",
    do: "promote it once it has caught up, or remove it",
    source: "etcd.io/docs, learning/design-learner",
  }),
  ...lag(cluster),
];

/** What the verdict has found in members that give their status and know a leader. */
function despiteAnswers({ members, verdict }: AdvisedCluster): Draft[] {
  if (verdict === undefined) return [];
  // A learner has advice of its own.
  const faults = verdict.causes.filter(({ id }) => judgeNamed(id)?.degrades === true && id !== "learner-not-promoted");
  const hasLeader = (name: string): boolean =>
    members.some((one) => one.name === name && one.status?.errors.length === 0 && one.status.leaderId !== "0");
  const failing = verdict.members.filter(({ name, state }) => state === "failing" && hasLeader(name));
  const common = { severity: "critical", why: verdict.summary, source: "quorate" } as const;
  return [
    ...faults.map((cause) => ({ ...common, id: cause.id, what: cause.what, names: [cause], do: cause })),
    ...failing.map(({ name, why }) => ({
      ...common,
      id: "member-failing",
      member: name,
      what: `does not serve: ${why}`,
      do: verdict.causes.find((one) => one.members.includes(name)) ?? verdict.next ?? "read its log",
    })),
  ];
}

/** The number of voters on the member list or, without one, among the known members. */
const votersOf = ({ listed, members }: AdvisedCluster): number =>
  listed?.filter(({ isLearner }) => !isLearner).length ??
  members.filter(({ status }) => status?.isLearner !== true).length;

function size(cluster: AdvisedCluster): Draft | undefined {
  if (!hasHosts(cluster) && cluster.listed === undefined) return undefined;
  const voters = votersOf(cluster);
  const tolerated = voters - quorumOf(voters);
  if (voters === 1)
    return {
      id: "single-member",
      severity: "warn",
      what: "the cluster has one voter",
      why: "when it fails, everything fails, and its disk is the only copy",
      do: [unlessKept("nodes", [byHand`add two members`])],
      source: faq,
    };
  if (voters % 2 === 0 && voters > 0)
    return {
      id: "even-size",
      severity: "warn",
      what: `the cluster has ${voters} voters`,
      why: `it tolerates ${count(tolerated, "failed voter")}, no more than with ${count(voters - 1, "voter")}`,
      do: [unlessKept("nodes", [byHand`add a member or remove one`])],
      source: faq,
    };
  if (voters <= 7) return undefined;
  return {
    id: "many-voters",
    severity: "warn",
    what: `the cluster has ${voters} voters`,
    why: `every write waits for ${quorumOf(voters)} of them`,
    do: [unlessKept("nodes", [byHand`remove members until seven are left`])],
    source: faq,
  };
}

function absent(cluster: AdvisedCluster): Draft[] {
  const { members, listed, verdict } = cluster;
  const voters = votersOf(cluster);
  const isLearner = ({ memberId }: AdvisedMember): boolean =>
    listed?.some((entry) => entry.id === memberId && entry.isLearner) === true;
  const voting = members.filter((member) => member.isEndpoint !== true && !isLearner(member));
  const serving = voting.filter(({ api, status }) => api === "serving" && status?.isLearner !== true).length;
  const unasked = voting.filter(({ api }) => api === "unknown").length;
  const unseen = voting.filter((member) => member.unseen !== undefined).length;
  const notSeen = unseen === 0 ? "" : `, ${unseen} ${unseen === 1 ? "was" : "were"} not seen`;
  const spare = serving + unasked - quorumOf(voters);
  const state = `${serving} of ${voters} voters serve${notSeen}, ${quorumOf(voters)} are needed`;
  const down = members.flatMap(({ name, api, silence, unreachable, isEndpoint }): Draft | [] => {
    if (api !== "silent" || isEndpoint === true) return [];
    const cause = verdict?.causes.find((one) => one.members.includes(name));
    const counted = spare === 0 ? `${state}: one more loss stops all writes` : state;
    const why = spare < 0 ? (verdict?.summary ?? state) : counted;
    const symptom = cause?.onlyQuorate === true ? "cannot be asked" : "does not serve";
    const what = [symptom, cause?.what ?? silence, unreachable].filter((part) => part !== undefined).join("; ");
    const lost =
      spare < 0
        ? byHand`run ${quorate("recover")} if its host is gone for good`
        : byHand`replace it if its host is gone for good`;
    const aid = [
      withFile(byHand`see ${quorate("status")}, then ${quorate("up")}`),
      withFile(joined("; ", lost)),
      withoutFile(byHand`read its log where it runs, and start it there`),
    ];
    return {
      id: "member-down",
      severity: spare <= 0 ? "critical" : "warn",
      member: name,
      what,
      why,
      names: cause && [cause],
      // Without a quorum, a member that runs only waits for the others.
      do: cause ?? (spare < 0 ? verdict?.causes[0] : undefined) ?? aid,
      source: health,
    };
  });
  const unobserved = members.flatMap(({ name, api, unreachable }): Draft | [] =>
    unreachable === undefined || api === "silent"
      ? []
      : {
          id: "host-away",
          severity: "warn",
          member: name,
          what: `its host could not be observed: ${unreachable}`,
          why: "a member that cannot be reached over SSH can be neither repaired nor changed",
          do: "make the host reachable again",
          source: "quorate",
        },
  );
  const unstarted = (listed ?? []).flatMap(({ id, name, started, isLearner }): Draft | [] =>
    started
      ? []
      : {
          id: "unstarted-member",
          severity: isLearner ? "warn" : "critical",
          member: name || id,
          what: "is on the member list and was never started",
          why: isLearner
            ? "it takes the place of the only learner"
            : "it counts as a voter, so the quorum is larger than it looks",
          do: [unlessKept("unstarted member", [byHand`start it, or remove it`])],
          source: "etcd.io/docs, op-guide/runtime-configuration",
        },
  );
  const known = new Set(members.flatMap(({ name, status, memberId }) => [name, status?.memberId, memberId]));
  const unexpected = (listed ?? []).flatMap(({ id, name, started }): Draft | [] =>
    !started || known.has(name) || known.has(id)
      ? []
      : {
          id: "unexpected-member",
          severity: "warn",
          member: name || id,
          what: "is on the member list, but not managed with the others",
          why: "it votes, but it is neither checked nor changed with the others",
          do: "add it to the cluster file, or remove it from the cluster",
          source: "quorate",
        },
  );
  return [...down, ...unobserved, ...unstarted, ...unexpected];
}

function agreement({ members, verdict }: AdvisedCluster): Draft | undefined {
  const reporting = members.flatMap(({ name, status }) => (status === undefined ? [] : [{ name, ...status }]));
  const words = (of: (one: (typeof reporting)[number]) => string): string =>
    reporting.map((one) => `${one.name} ${of(one)}`).join(", ");
  const clusters = new Set(reporting.map(({ clusterId }) => clusterId));
  const leaders = new Set(reporting.map(({ leaderId }) => leaderId));
  if (clusters.size > 1)
    return {
      id: "two-clusters",
      severity: "critical",
      what: `the members belong to different clusters: ${words(({ clusterId }) => clusterId)}`,
      why: "clients that are pointed at all of them read and write different data",
      do: "find out which cluster holds the data, and empty the others' members",
      source: "etcd.io/docs, op-guide/failures",
    };
  if (reporting.length > 0 && (leaders.size > 1 || leaders.has("0")))
    return {
      id: "no-leader",
      severity: "critical",
      what:
        leaders.size > 1
          ? `the members follow different leaders: ${words(({ leaderId }) => leaderId)}`
          : ["there is no leader", ...(verdict?.causes ?? []).map(({ what }) => what)].join("; "),
      names: leaders.size > 1 ? undefined : verdict?.causes,
      why: "nothing is written, and reads that must be current fail",
      do: verdict?.next ?? "read the members' logs",
      source: health,
    };
  return undefined;
}

function lag(cluster: AdvisedCluster): Draft[] {
  const newest = highest(cluster.members.map(({ status }) => status?.raftIndex ?? 0n));
  return ofMembers(cluster, ({ status }) => {
    const behind = status === undefined ? 0n : (lagOf(status, newest) ?? 0n);
    if (behind <= lagTolerated) return undefined;
    const leads = status?.leaderId === status?.memberId;
    return {
      id: leads ? "leader-lags" : "member-lags",
      severity: "warn",
      what: `is ${behind} entries behind in applying`,
      why: leads
        ? "every client waits for the leader to apply"
        : "its reads are delayed, and it cannot stand in for a failed member",
      do: "check its disk and CPU load; a rolling restart waits until it has caught up",
      source: "etcd.io/docs, faq",
    };
  });
}
