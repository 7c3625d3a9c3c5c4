import type { Ending } from "./ending.ts";

export const binaryTooOld: Ending = {
  id: "binary-too-old",
  texts: ["invalid downgrade", "cluster cannot be downgraded"],
  cause: "the member's etcd is older than the one that has written its data",
  remedy: "start it with the cluster's version",
  explain: ({ member, event, start }) => {
    const needed = event?.fields["needed"] || undefined;
    return {
      clause: "the cluster runs a newer version of etcd than its host has",
      what: `the etcd of ${member.name} is older than its data${needed === undefined ? "" : `, which is of ${needed}`}`,
      remedies: [{ kind: "set-version", member: member.name, version: needed }, start],
      restoreIsUseless: true,
    };
  },
};
