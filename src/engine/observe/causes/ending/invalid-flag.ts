import type { Ending } from "./ending.js";

export const invalidFlag: Ending = {
  id: "invalid-flag",
  texts: ["flag provided but not defined", "failed to verify flags", "couldn't find local name"],
  cause: "this version of etcd does not have a flag, or refuses its value",
  remedy: "remove or correct the flag",
  explain: ({ evidence, member, event, start }) => {
    const { unknown, flag } = event?.fields ?? {};
    const refused = flag === undefined ? "refuses its settings" : `refuses the value of --${flag}`;
    const fault = unknown === undefined ? refused : `has no flag --${unknown}`;
    const place = evidence.access.kind === "cluster-file" ? "in the cluster file" : "where etcd is started";
    return {
      clause: `its etcd ${fault}`,
      what: `the etcd of ${member.name} ${fault}`,
      next: `${unknown === undefined ? "correct" : "remove or correct"} that ${place}, and ${start}`,
      restoreIsUseless: true,
    };
  },
};
