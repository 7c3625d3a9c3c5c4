import { compareVersions, lineOf } from "./versions.ts";

/**
 * Whether `member update` of a learner makes the member list show a voter, although Raft still has a learner. It can then
 * never be promoted (etcd-io/etcd#21694).
 */
export const updateSpoilsLearner = (version: string): boolean =>
  compareVersions(version, lineOf(version) === "3.5" ? "3.5.31" : "3.6.12") < 0;
