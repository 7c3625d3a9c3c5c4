/** What a connection alone does not reach. */
import { adviseIf, hasHosts, type Check, type Draft } from "../advice.ts";
import type { AdvisedCluster, AdvisedMember } from "../input.ts";

const hostsNotChecked: Draft = {
  id: "hosts-not-checked",
  severity: "note",
  what: "settings, units, files, disks and clocks were not checked",
  why: "that needs a cluster file and its hosts",
  do: "check them where etcd runs",
  source: "quorate's docs/connect.md",
};

export const reach: Check = (cluster) => {
  if (hasHosts(cluster)) return [];
  return [
    ...cluster.members.filter(isSilentEndpoint).map((endpoint) => silentEndpoint(cluster, endpoint)),
    ...adviseIf(cluster, ({ unseen }) => unseen !== undefined, {
      id: "member-unseen",
      severity: "note",
      what: ({ unseen }) => `not seen${unseen?.connected === true ? ", but connected to its peers" : ""}`,
      why: "it cannot be asked from here, so its version, size and lag were not checked",
      do: "add an endpoint that leads to it, such as a forwarded port",
      source: "quorate",
    }),
    ...adviseIf(cluster, ({ status }) => status?.dbSizeQuota === 0n, {
      id: "quota-unknown",
      severity: "note",
      what: "its quota is unknown",
      why: "its metrics cannot be read at this endpoint or lack it, so a database near its quota is not noticed",
      do: "compare the size of its database with its quota-backend-bytes",
      source: "etcd.io/docs, op-guide/maintenance",
    }),
    hostsNotChecked,
  ];
};

const isSilentEndpoint = ({ api, isEndpoint }: AdvisedMember): boolean => api === "silent" && isEndpoint === true;

function silentEndpoint({ members, verdict }: AdvisedCluster, { name, silence }: AdvisedMember): Draft {
  const cause = verdict?.causes.find((one) => one.members.includes(name));
  const isAnyServing = members.some(({ api }) => api === "serving");
  return {
    id: "endpoint-silent",
    severity: isAnyServing ? "warn" : "critical",
    member: name,
    what: ["cannot be asked", cause?.what, silence].filter((part) => part !== undefined).join("; "),
    why: isAnyServing ? "clients that use this endpoint may fail too" : "nothing else could be checked",
    do: cause ?? "check the address, what forwards it, and the etcd behind it",
    source: "quorate",
  };
}
