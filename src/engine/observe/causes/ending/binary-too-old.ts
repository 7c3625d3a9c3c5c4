import type { Ending } from "./ending.js";

export const binaryTooOld: Ending = {
  id: "binary-too-old",
  texts: ["invalid downgrade", "cluster cannot be downgraded"],
  cause: "the member's etcd is older than the one that has written its data",
  remedy: "start it with the cluster's version",
  explain: ({ evidence, member, event, start }) => {
    const needed = event?.fields["needed"] || undefined;
    const version =
      evidence.access.kind === "cluster-file"
        ? "the version that `quorate status` shows for the other members"
        : `etcd ${needed ?? "in the cluster's version"}`;
    return {
      clause: "the cluster runs a newer version of etcd than its host has",
      what: `the etcd of ${member.name} is older than its data${needed === undefined ? "" : `, which is of ${needed}`}`,
      next: `install on this host ${version}, and ${start}`,
      restoreIsUseless: true,
    };
  },
};
