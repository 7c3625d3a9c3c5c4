/** The certificates, supervisors and files of members. */
import { count } from "../../../../base/errors/count.ts";
import { byHand, onlyIf, quorate, unlessKept, withBlank } from "../../../../base/errors/advice.ts";
import { keeps } from "../../../../platforms/platform.ts";
import { adviseIf, ofMembers, platformIn, type Check, type Draft } from "../advice.ts";
import type { AdvisedCluster } from "../input.ts";

const units = "etcd contrib/systemd; etcd server/etcdmain";

/** Elsewhere a missing manifest is a cause of the verdict, and no file asks for other settings. */
const hasOwnUnits = (cluster: AdvisedCluster): boolean => !keeps(platformIn(cluster), "settings");

export const upkeep: Check = (cluster) => [
  ...ofMembers(cluster, ({ trust }) => {
    const days = trust?.daysLeft;
    if (trust?.state === "wrong" && (days === undefined || days >= 0))
      return {
        id: "certificates-wrong",
        severity: "critical",
        what: `its certificates are wrong: ${trust.reasons.join("; ")}`,
        why: "other members or clients reject it, now or after the next restart",
        do: [unlessKept("wrong certificates", [byHand`see ${quorate("certs")}; ${quorate("up")} replaces them`])],
        source: "etcd.io/docs, op-guide/security",
      };
    if (trust?.state === "outdated" && (days === undefined || days >= 30))
      return {
        id: "certificates-outdated",
        severity: "warn",
        what: `its certificates are not as asked: ${trust.reasons.join("; ")}`,
        why: "connections that need the missing names or uses are refused",
        do: keeps(platformIn(cluster), "certificates")
          ? [byHand`check the node's clock`, onlyIf("it is right", { kind: "by-platform", topic: "certificates" })]
          : [byHand`let ${quorate("up")} renew them; etcd needs no restart for it`],
        source: "etcd.io/docs, op-guide/security",
      };
    if (days === undefined || (days >= 30 && trust?.state !== "renewal-due")) return undefined;
    return {
      id: days < 0 ? "certificates-expired" : "certificates-due",
      severity: days < 7 ? "critical" : "warn",
      what:
        days < 0
          ? `a certificate expired ${count(-days, "day")} ago`
          : `a certificate expires in ${count(days, "day")}`,
      why: "from then on every new connection to it fails, and those that are open end one by one",
      do: [
        unlessKept("certificates", [
          byHand`renew it: etcd reads certificates at each handshake, so no restart is needed`,
        ]),
      ],
      source: "client/pkg/transport/listener.go",
    };
  }),
  ...adviseIf(cluster, ({ unit }) => hasOwnUnits(cluster) && unit?.enabled === false, {
    id: "not-enabled",
    severity: "warn",
    what: "is not started at boot",
    why: "after a reboot the member stays down",
    do: [byHand`let ${quorate("up")} enable it`],
    source: units,
  }),
  ...adviseIf(cluster, ({ unit }) => unit?.restart === "always", {
    id: "restarted-for-ever",
    severity: "warn",
    what: "its unit has Restart=always",
    why: "a member that was removed from its cluster exits with status 0, and is restarted forever",
    do: "write Restart=on-failure, as quorate's unit does",
    source: "server/etcdmain/etcd.go",
  }),
  ...adviseIf(cluster, ({ unit }) => unit?.restart === "no", {
    id: "not-restarted",
    severity: "warn",
    what: "its unit has Restart=no",
    why: "it is not restarted when it fails",
    do: "write Restart=on-failure",
    source: units,
  }),
  ...adviseIf(cluster, ({ unit }) => (unit?.type ?? "notify") !== "notify", {
    id: "not-told-ready",
    severity: "note",
    what: ({ unit }) => `its unit has Type=${unit?.type}`,
    why: "systemd considers it ready as soon as it runs, with or without a quorum",
    do: "write Type=notify with TimeoutStartSec=infinity",
    source: "etcd-io/etcd#13526",
  }),
  ...adviseIf(cluster, ({ unit }) => unit?.user === "root", {
    id: "runs-as-root",
    severity: "warn",
    what: "runs as root",
    why: "a vulnerability in etcd exposes the whole host",
    do: "stop it, give its data and keys to another user, and run it as that user",
    source: "CIS 1.1.12",
  }),
  ...adviseIf(cluster, ({ unit }) => (unit?.openFiles ?? 40_000) < 40_000, {
    id: "few-files",
    severity: "note",
    what: ({ unit }) => `may open ${unit?.openFiles} files`,
    why: "every client connection is a file; when there are too many, new ones are refused",
    do: "set LimitNOFILE to 40000 or more",
    source: units,
  }),
  ...adviseIf(cluster, ({ unit }) => (unit?.restarts ?? 0) >= 3, {
    id: "keeps-failing",
    severity: "warn",
    what: ({ unit }) => `was restarted ${count(unit?.restarts ?? 0, "time")}`,
    why: "it keeps failing, which causes elections and makes its clients wait",
    do: [byHand`read its log with ${withBlank(quorate("logs", "MEMBER"))}, or run ${quorate("doctor")}`],
    source: units,
  }),
  ...adviseIf(
    cluster,
    ({ asAsked, unit }) => hasOwnUnits(cluster) && (asAsked === false || unit?.needsReload === true),
    {
      id: "runs-otherwise",
      severity: "warn",
      what: "runs with other settings than its files ask for",
      why: "its next start changes how it behaves",
      do: [
        byHand`review the change with ${quorate("plan")}, and run ${quorate("up")} at a time when a restart suits you`,
      ],
      source: "quorate",
    },
  ),
  ...adviseIf(cluster, ({ moved = [] }) => moved.length > 0, {
    id: "data-moved-aside",
    severity: "note",
    what: ({ moved = [] }) => `has earlier data that was moved aside: ${moved.join(", ")}`,
    why: "it uses disk space, and anyone who can read it can read your data",
    do: "remove it on the host when it is no longer needed",
    source: "quorate",
  }),
  ...files(cluster),
  sharedMachines(cluster),
];

function files({ members }: AdvisedCluster): Draft[] {
  return members.flatMap(({ name, files: all }) =>
    all.flatMap(({ what, path, mode }): Draft | [] => {
      const [group, others] = [Number.parseInt(mode.at(-2) ?? "0", 8), Number.parseInt(mode.at(-1) ?? "0", 8)];
      if (group === 0 && others === 0) return [];
      const isKey = what === "private key";
      return {
        id: isKey ? "key-open" : "data-open",
        severity: isKey && others !== 0 ? "critical" : "warn",
        member: name,
        what: `its ${what} ${path} has mode ${mode}`,
        why: isKey
          ? "anyone who can read the key can impersonate the member"
          : "anyone who can read the data bypasses all users and roles",
        do: isKey ? "chmod 0600 it" : "chmod 0700 it",
        source: isKey ? "CIS 1.1.21" : "CIS 1.1.11",
      };
    }),
  );
}

function sharedMachines({ members }: AdvisedCluster): Draft | undefined {
  const known = members.filter(({ machineId, unit }) => (machineId ?? "") !== "" && unit !== undefined);
  const shared = known.filter((one) => known.some((other) => other !== one && other.machineId === one.machineId));
  if (shared.length === 0) return undefined;
  return {
    id: "same-machine",
    severity: "warn",
    what: `${shared.map(({ name }) => name).join(" and ")} run on the same machine`,
    why: "if this machine fails, all of them fail",
    do: "move one of them",
    source: "etcd.io/docs, faq",
  };
}
