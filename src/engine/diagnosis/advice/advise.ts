/** What is wrong or risky with a cluster now. Pure: the same cluster gets the same advice, the most severe first. */
import { isOfNode } from "../judges/every-judge.ts";
import { inWords, platformIn, siteIn, type Advice, type Check, type Draft } from "./advice.ts";
import type { AdvisedCluster } from "./input.ts";
import { backups } from "./checks/backups.ts";
import { database } from "./checks/database.ts";
import { exposure } from "./checks/exposure.ts";
import { quorumAndMembers } from "./checks/quorum.ts";
import { reach } from "./checks/reach.ts";
import { restore } from "./checks/restore.ts";
import { settings } from "./checks/settings.ts";
import { timing } from "./checks/timing.ts";
import { upkeep } from "./checks/upkeep.ts";
import { versions } from "./checks/versions.ts";

export type { Advice } from "./advice.ts";

const judges: readonly Check[] = [
  quorumAndMembers,
  database,
  exposure,
  settings,
  timing,
  upkeep,
  versions,
  backups,
  restore,
  reach,
];
const order: readonly Advice["severity"][] = ["critical", "warn", "note"];

export function advise(cluster: AdvisedCluster): Advice[] {
  const usual = judges.flatMap((check) => check(cluster)).filter((one) => one !== undefined);
  return mostSevereFirst([...usual, ...ofNodes(usual, cluster)].map((draft) => inWords(draft, siteIn(cluster))));
}

/** The causes on the nodes of a control plane that no other advice has named. */
function ofNodes(given: readonly Draft[], cluster: AdvisedCluster): Draft[] {
  if (platformIn(cluster).hasControlPlane !== true) return [];
  const named = given.flatMap(({ names = [] }) => names);
  return (cluster.verdict?.causes ?? [])
    .filter((cause) => isOfNode(cause) && !named.includes(cause))
    .map((cause) => ({
      id: cause.id,
      severity: "warn",
      what: cause.what,
      why: "Kubernetes cannot rely on this node's control plane, even while etcd serves",
      do: cause,
      source: "kubernetes.io/docs, Create static Pods",
    }));
}

export const mostSevereFirst = (all: readonly Advice[]): Advice[] =>
  all.toSorted((a, b) => order.indexOf(a.severity) - order.indexOf(b.severity));

/** Whether the operator should act. */
export const isPressing = (all: readonly Advice[]): boolean => all.some(({ severity }) => severity !== "note");
