/** Known faults of etcd: in a change of version, in an operation, or while a cluster runs. */
import { byHand, quorate, repeating } from "../errors/advice.ts";
import { advised, type Spoken } from "../errors/instructions.ts";
import { runningFaults } from "./running-faults.ts";

/** The planned operation. "run": none, the cluster continues as it is. */
export type Trigger = "run" | "patch" | "upgrade" | "downgrade" | "defragment";

/** From the first affected version to the first fixed one; without one of them, the range has no limit there. */
export interface Range {
  readonly from?: string;
  readonly below?: string;
}

export interface Hazard {
  /** Never changes, because cluster files name it in `etcd.accept`. */
  readonly id: string;
  /** Operations for which `hazardsOf` returns it. Empty: code requests it by its id. */
  readonly triggers: readonly Trigger[];
  /** Affected versions: the new version is checked or, when there is none, the running ones. */
  readonly version?: readonly Range[];
  /** Affected versions that members run now. One such member is enough. */
  readonly running?: readonly Range[];
  /** Affected new versions. */
  readonly target?: readonly Range[];
  /** GOARCH; all unless set. */
  readonly arch?: readonly string[];
  /** mixed: members run different lines. too-mixed: lines that are more than one minor apart. */
  readonly shape?: "mixed" | "too-mixed";
  readonly severity: "refuse" | "warn";
  /** It is seldom met or does little harm, so `advise` lists it as a note. */
  readonly minor?: true;
  /** It applies only while authentication is enabled. */
  readonly needsAuth?: true;
  /** A client gets past its roles by it. Such a fault was seen on real etcd, and a later patch mends it. */
  readonly breaksRoles?: true;
  /** The operator can accept it under `etcd.accept`. */
  readonly acceptable?: true;
  /** What can happen, as text for the user. */
  readonly text: string;
  /** What to do. */
  readonly next: string;
  /** The same, where it has a command that needs the cluster's flags. */
  readonly remedy?: Spoken;
  /** The document, issue or advisory that describes it. */
  readonly source: string;
}

const line34: readonly Range[] = [{ from: "3.4.0", below: "3.5.0" }];
const line35: readonly Range[] = [{ from: "3.5.0", below: "3.6.0" }];
const line36: readonly Range[] = [{ from: "3.6.0", below: "3.7.0" }];
const line37: readonly Range[] = [{ from: "3.7.0", below: "3.8.0" }];

export const knownHazards: readonly Hazard[] = [
  {
    id: "one-minor-at-a-time",
    triggers: [],
    severity: "refuse",
    text: "etcd moves by one minor version at a time; a member that skips one does not understand the others",
    next: "upgrade with quorate, which goes through each minor version in turn, and make a release of each of these versions available",
    source: "etcd.io/docs, upgrades; server/etcdserver/version",
  },
  {
    id: "too-mixed",
    triggers: ["run"],
    shape: "too-mixed",
    severity: "refuse",
    text: "members that are more than one minor version apart do not belong in one cluster",
    next: "first upgrade the oldest members by hand, one minor version at a time",
    source: "etcd.io/docs, op-guide/versioning",
  },
  {
    id: "gate-3.6",
    triggers: ["upgrade"],
    running: [{ from: "3.5.0", below: "3.5.32" }],
    target: line36,
    severity: "refuse",
    acceptable: true,
    text:
      "below 3.5.32 a promoted learner can come back as a learner, removed members can come back, and content of the v2" +
      " store can keep 3.6 from starting",
    next: "move every member to 3.5.32 or later first (`release.from` in the cluster file can name the path of such a release); to upgrade anyway, add gate-3.6 to the list `etcd.accept` there",
    source: "etcd.io/docs v3.6, upgrades/upgrade_3_6; etcd-io/etcd#19557, #20793, #20967",
  },
  {
    id: "gate-3.7",
    triggers: ["upgrade"],
    running: [{ from: "3.6.0", below: "3.6.11" }],
    target: line37,
    severity: "refuse",
    acceptable: true,
    text: "earlier 3.6 patches may not work together with 3.7 while both run",
    next: "move every member to 3.6.11 or later first (`release.from` in the cluster file can name the path of such a release); to upgrade anyway, add gate-3.7 to the list `etcd.accept` there",
    source: "etcd.io/docs v3.7, upgrades/upgrade_3_7",
  },
  {
    id: "old-log-entries-3.7",
    triggers: ["upgrade"],
    target: [{ from: "3.7.0", below: "3.7.4" }],
    severity: "warn",
    text: "3.7.0 to 3.7.3 panic when they replay a log entry in which 3.5 recorded a member's attributes or the version",
    next: "if this cluster has ever run 3.5, upgrade to 3.7.4 or later instead",
    source: "etcd 3.7.4, etcdserver/apply/apply.go",
  },
  {
    id: "downgrade-to-3.4",
    triggers: [],
    severity: "refuse",
    text:
      "3.5 has no downgrade protocol: 3.4 joins a 3.5 cluster only from 3.4.32, started with" +
      " --next-cluster-version-compatible, and only without auth; that path is no longer tested",
    next: "stay on 3.5, or restore a snapshot that was taken before the upgrade into a new cluster",
    source: "etcd CHANGELOG-3.4, 3.4.31 and 3.4.32; etcd-io/etcd#17330, #17665",
  },
  {
    id: "auth-across-3.5",
    triggers: ["upgrade"],
    running: line34,
    target: line35,
    severity: "warn",
    acceptable: true,
    text: "3.5 writes requests about auth in another form than 3.4 reads, so members of both cannot run together with auth on",
    next: "disable authentication for the upgrade, or restore a snapshot into a new 3.5 cluster",
    source: "etcd.io/docs v3.6, upgrades/upgrade_3_5; etcd-io/etcd#11943",
  },
  {
    id: "stricter-auth",
    triggers: ["patch", "upgrade"],
    running: [{ below: "3.4.42" }, { from: "3.5.0", below: "3.5.28" }, { from: "3.6.0", below: "3.6.9" }],
    target: [{ from: "3.4.42", below: "3.5.0" }, { from: "3.5.28", below: "3.6.0" }, { from: "3.6.9" }],
    severity: "warn",
    needsAuth: true,
    text:
      "with authentication on, the new version lists members and renews leases only for a client that has logged in," +
      " and compacts only for the role root; that locks out Patroni up to 4.1.0",
    next: "first update such clients, and give the role root to any user that compacts",
    source: "CVE-2026-33413; patroni/patroni#3573",
  },
  {
    id: "never-written-on-3.4",
    triggers: [],
    severity: "refuse",
    text:
      "3.5.26 and newer read the log of a 3.4 that nobody ever wrote to from its beginning, and record that other" +
      " members were removed; this has no effect until a member starts 3.6, which then rejects the others permanently",
    ...advised(
      repeating`write something on 3.4 first, for example \`etcdctl put began 3.4\`, and run the same command again`,
    ),
    source:
      "etcd 3.5 server/etcdserver/api/membership CleanupZombieMembersIfNeeded; seen with 3.4.23 → 3.5.30 → 3.6.16",
  },
  {
    id: "mixed-lines",
    triggers: ["run"],
    shape: "mixed",
    severity: "warn",
    text: "an upgrade or downgrade is unfinished; until it is finished, the cluster has only the features of its oldest member",
    ...advised(
      byHand`finish the change of version with ${quorate("up")}, or return the upgraded members to the older version`,
    ),
    source: "etcd.io/docs, op-guide/versioning",
  },
  {
    id: "defragment-while-catching-up",
    triggers: ["defragment"],
    running: [{ below: "3.4.38" }, { from: "3.5.0", below: "3.5.23" }, { from: "3.6.0", below: "3.6.5" }],
    severity: "warn",
    text: "a member that defragments while it takes a snapshot from the leader can corrupt its data",
    next: "wait until the member has caught up, or upgrade it first",
    source: "etcd-io/etcd#20650, #20653, #20659",
  },
  {
    id: "defragment-crash-3.5",
    triggers: ["defragment"],
    running: [{ from: "3.5.0", below: "3.5.6" }],
    severity: "refuse",
    acceptable: true,
    text: "a crash during defragmentation can leave the member with different data from the others",
    next: "upgrade to the newest 3.5 first, or name defragment-crash-3.5 under `etcd.accept`",
    source: "etcd-io/etcd#14733",
  },
  {
    id: "defragment-on-full-disk",
    triggers: [],
    running: [{ below: "3.4.35" }, { from: "3.5.0", below: "3.5.17" }],
    severity: "refuse",
    text: "a member crashes when its disk becomes full during defragmentation",
    next: "free some space first",
    source: "etcd-io/etcd#18810",
  },
  {
    id: "compact-at-rewrite",
    triggers: [],
    severity: "refuse",
    text: "if one transaction deletes a key and writes it again, a compaction at that revision can destroy the key's value",
    next: "to compact more, write any key or, under the alarm NOSPACE, delete one; then compact at that new revision",
    source: "etcd-io/etcd#22376",
  },
  ...runningFaults,
];
