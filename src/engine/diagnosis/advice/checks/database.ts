/** Alarms, the size of the database against its quota, and how much of it defragmenting would free. */
import {
  byHand,
  etcdctl,
  joined,
  quorate,
  unlessKept,
  withBlank,
  withFile,
  withoutFile,
} from "../../../../base/errors/advice.ts";
import type { ByHand, Command } from "../../../../base/errors/remedy.ts";
import { isFragmented, quotaOf } from "../../../observe/database.ts";
import { adviseIf, hasHosts, ofMembers, platformIn, setting, type Check } from "../advice.ts";
import type { AdvisedCluster, AdvisedMember } from "../input.ts";

const upkeep = "etcd.io/docs, op-guide/maintenance";
const alerts = "etcd contrib/mixin/alerts; etcd.io/docs, op-guide/maintenance";
const mebibyte = 1n << 20n;

const askedOf = ({ settings = {} }: AdvisedMember): Parameters<typeof quotaOf>[0] => ({ etcd: { settings } });

const megabytes = (bytes: bigint): string => `${bytes / mebibyte} MiB`;

const raiseQuota = unlessKept("settings", [byHand`or raise quota-backend-bytes`], "or raise quota-backend-bytes");

const votersOf = ({ listed, members }: AdvisedCluster): number =>
  (listed?.filter(({ isLearner }) => !isLearner) ?? members).length;

const downtimeIf = (isNeeded: boolean): string[] => (isNeeded ? ["--accept-downtime"] : []);

const defrag = (cluster: AdvisedCluster): Command => quorate("defrag", ...downtimeIf(votersOf(cluster) < 3));

const recoverSpace = (cluster: AdvisedCluster): ByHand =>
  byHand`${quorate("recover-space", ...downtimeIf(votersOf(cluster) === 2))}`;

/** The alarm of any member refuses all writes, and outlasts a compaction and a defragmentation. */
const unlessAlarmed = (cluster: AdvisedCluster, usual: ByHand): ByHand =>
  cluster.members.some(({ alarms }) => alarms.includes("NOSPACE")) ? recoverSpace(cluster) : usual;

export const database: Check = (cluster) => [
  ...adviseIf(cluster, ({ alarms }) => alarms.includes("CORRUPT"), {
    id: "alarm-corrupt",
    severity: "critical",
    what: "raised the alarm CORRUPT",
    why: "members have different data, this one is not always the wrong one, and the whole cluster refuses writes",
    do: [
      byHand`${quorate("hash-check")} names the one that differs`,
      withFile(byHand`${withBlank(quorate("rebuild", "MEMBER"))}`),
      withoutFile(
        byHand`remove that member, move its data aside, and add the member again; keep the old data, which may have writes that no other member has`,
      ),
    ],
    source: "etcd.io/docs, op-guide/data_corruption",
  }),
  ...adviseIf(cluster, ({ alarms }) => alarms.includes("NOSPACE"), {
    id: "alarm-nospace",
    severity: "critical",
    what: "raised the alarm NOSPACE",
    why: "its database has reached the quota, and the whole cluster refuses writes until the alarm is disarmed",
    do: [recoverSpace(cluster), joined("; ", raiseQuota)],
    source: upkeep,
  }),
  ...ofMembers(cluster, ({ alarms }) => {
    const others = alarms.filter((kind) => kind !== "CORRUPT" && kind !== "NOSPACE");
    if (others.length === 0) return undefined;
    return {
      id: "alarm-unknown",
      severity: "critical",
      what: `raised the alarm ${others.join(", ")}`,
      why: "etcd raises an alarm when it cannot go on as usual",
      do: [byHand`run ${etcdctl("alarm", "list")} with the etcdctl of its version`],
      source: upkeep,
    };
  }),
  ...ofMembers(cluster, (member) => {
    const { settings, status } = member;
    // The quota is unknown if the member reports neither its settings nor its quota.
    if (status === undefined || (settings === undefined && status.dbSizeQuota <= 0n)) return undefined;
    const [quota, size] = [quotaOf(askedOf(member), status), status.dbSize];
    if (quota === undefined || size * 100n <= quota * 80n) return undefined;
    return {
      id: "quota-near",
      severity: size * 100n > quota * 95n ? "critical" : "warn",
      what: `its database has ${(size * 100n) / quota} % of its quota of ${megabytes(quota)}`,
      why: "at the quota the whole cluster refuses writes",
      do: [
        unlessAlarmed(cluster, byHand`run ${quorate("compact")} and then ${defrag(cluster)}`),
        joined(", ", raiseQuota),
      ],
      source: alerts,
    };
  }),
  ...ofMembers(cluster, (member) => {
    const { status } = member;
    // Before 3.4, a status does not have the size in use.
    if (status === undefined || status.dbSizeInUse === 0n) return undefined;
    if (isFragmented(askedOf(member), status) !== "yes") return undefined;
    const free = status.dbSize - status.dbSizeInUse;
    return {
      id: "fragmented",
      severity: "warn",
      what: `${(free * 100n) / status.dbSize} % of its database file of ${megabytes(status.dbSize)} is free`,
      why: "free pages count towards the quota, and are read and copied with every snapshot",
      do: [
        unlessAlarmed(
          cluster,
          byHand`run ${defrag(cluster)}, which defragments one member at a time, and the leader last`,
        ),
      ],
      source: alerts,
    };
  }),
  ...ofMembers(cluster, ({ settings, status }) => {
    if (platformIn(cluster).isCompactedByClients === true) return undefined;
    const retention = settings?.["auto-compaction-retention"];
    if (settings === undefined || (retention !== undefined && !/^0[a-z]*$/.test(retention))) return undefined;
    return {
      id: "no-auto-compaction",
      severity: (status?.dbSizeInUse ?? 0n) > 100n * mebibyte ? "warn" : "note",
      what: "does not compact by itself",
      why: "every revision of every key is kept until a client compacts, as Kubernetes' API server does every five minutes",
      do: "set `auto-compaction-retention`, unless a client compacts",
      source: upkeep,
    };
  }),
  ...ofMembers(cluster, ({ settings, status }) => {
    const reported = hasHosts(cluster) ? undefined : status?.dbSizeQuota.toString();
    const asked = settings?.["quota-backend-bytes"] ?? reported ?? "0";
    const tooMuch = /^\d+$/.test(asked) && BigInt(asked) > 8n << 30n;
    if (!asked.startsWith("-") && !tooMuch) return undefined;
    return {
      id: "quota-high",
      severity: "warn",
      what: tooMuch ? `its quota is ${megabytes(BigInt(asked))}` : "has no quota",
      why: "above 8 GiB starts, snapshots and defragmenting become slow, and a full disk stops a member harder than an alarm",
      do: setting("set `quota-backend-bytes` to 8GiB or less", "set quota-backend-bytes to 8589934592 or less"),
      source: "etcd.io/docs, dev-guide/limit",
    };
  }),
];
