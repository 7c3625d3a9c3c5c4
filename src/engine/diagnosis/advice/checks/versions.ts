/** Checks the versions that members run against the table of hazards. */
import { byHand, etcdctl, joined, quorate, unlessKept, withFile, withoutFile } from "../../../../base/errors/advice.ts";
import { hazardsOf, type Hazard } from "../../../../base/versions/hazards.ts";
import { newestKnownLine } from "../../../../base/versions/known-versions.ts";
import { lineOf, minorsApart, oldestFirst } from "../../../../base/versions/versions.ts";
import { ofMembers, type Check, type Draft } from "../advice.ts";
import type { AdvisedCluster, AdvisedMember } from "../input.ts";

/** Security floors are left out: each fault that is fixed there has its own entry. */
const said = (hazard: Hazard): boolean => !hazard.id.startsWith("security-floor-");

export const versions: Check = (cluster) => {
  const running = cluster.members.flatMap(({ status }) => (status === undefined ? [] : [status.version]));
  const whole = hazardsOf({ trigger: "run", running }).filter((hazard) => hazard.shape !== undefined);
  const single = (member: AdvisedMember): Hazard[] => {
    const { status, arch } = member;
    if (status === undefined) return [];
    return hazardsOf({ trigger: "run", running: [status.version], arch }).filter(
      (hazard) => said(hazard) && hazard.shape === undefined && !isSpared(hazard, member),
    );
  };
  const ids = new Set(cluster.members.flatMap((member) => single(member).map(({ id }) => id)));
  return [
    downgrading(cluster),
    ...whole.map((hazard) => adviceOf(hazard, `members run ${[...new Set(running)].sort().join(", ")}`)),
    ...[...ids].flatMap((id) =>
      ofMembers(cluster, (member) => {
        const hazard = single(member).find((one) => one.id === id);
        return hazard === undefined ? undefined : adviceOf(hazard, `runs etcd ${member.status?.version ?? ""}`);
      }),
    ),
    ids.size === 0 ? undefined : nextMinor(running),
  ];
};

function nextMinor(running: readonly string[]): Draft | undefined {
  const [lowest] = oldestFirst(running);
  if (lowest === undefined || minorsApart(lowest, newestKnownLine) <= 0) return undefined;
  return {
    id: "upgrade-check",
    severity: "note",
    what: `etcd ${lowest} has known faults or is past its end of life, and a newer minor version exists`,
    why: "a newer minor version can refuse flags, data of the v2 API, or the members that a database has",
    do: [byHand`before you upgrade, run ${quorate("upgrade", "--check")}, which changes nothing`],
    source: "etcd.io/docs, upgrades",
  };
}

/** A downgrade ends by itself when the last member runs the older line; until then no member may be upgraded. */
function downgrading({ members }: AdvisedCluster): Draft | undefined {
  const target = members.map(({ status }) => status?.downgradeTarget ?? "").find((line) => line !== "");
  if (target === undefined) return undefined;
  const still = members.flatMap(({ name, status }) =>
    status !== undefined && lineOf(status.version) !== target ? [name] : [],
  );
  const finish = [
    withFile(byHand`name a ${target} in the cluster file and run ${quorate("up")}`),
    withoutFile(byHand`restart the members with etcd ${target}, one at a time`),
    joined(", or ", byHand`end it with ${etcdctl("downgrade", "cancel")}`),
  ];
  return {
    id: "downgrade-open",
    severity: "warn",
    what: `a downgrade to ${target} is in progress, and ${still.join(", ") || "a member"} does not run it yet`,
    why: `until it has ended, data is written as ${target} reads it, and no member may be upgraded`,
    do: [unlessKept("unfinished downgrade", finish)],
    source: "etcd.io/docs v3.6, downgrades/downgrade_3_6",
  };
}

/** Faults that do not apply because of a member's settings. */
function isSpared({ id }: Hazard, { settings }: AdvisedMember): boolean {
  if (settings === undefined) return false;
  if (id === "crl-bypass")
    return settings["listen-client-http-urls"] === undefined || settings["client-crl-file"] === undefined;
  return id === "handshake-stall" && settings["cert-file"] === undefined && settings["peer-cert-file"] === undefined;
}

const newestPatch = "before any other change, move to the newest patch of that minor version, one member at a time";

/** By hazard: the step without hosts, where that of the table needs them or does not fit. */
const withoutHosts: Readonly<Record<string, string>> = {
  "before-3.4": "take a backup, and restore it into a new cluster of a current version",
  "data-inconsistency-3.5": newestPatch,
  "first-3.6": newestPatch,
  "mixed-lines": "move the other members to the newer version too, one at a time, or put those that moved back",
};

const adviceOf = ({ id, severity, minor, text, next, remedy, source }: Hazard, what: string): Draft => ({
  id,
  what,
  why: text,
  do: [
    unlessKept(id === "mixed-lines" ? "unfinished upgrade" : "newer version", [
      withFile(remedy ?? byHand`${next}`),
      withoutFile(byHand`${withoutHosts[id] ?? next}`),
    ]),
  ],
  source,
  severity: severity === "refuse" ? "critical" : minor === true ? "note" : "warn",
});
