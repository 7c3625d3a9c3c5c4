/** Says in an operator's words how a member differs from what a step was to bring about. Pure. */
import { equal, type MemberFacts } from "../observe/facts.ts";

type Field = keyof MemberFacts;

/** Each of these presupposes those before it, so only the first that is unmet is named. */
const ofStart: readonly Field[] = ["process", "config", "peer", "serving", "caughtUp", "connected"];

/** Only a member that serves reports these. */
const ofAnswer: readonly Field[] = [
  "version",
  "storage",
  "fragmented",
  "belowQuota",
  "leader",
  "linksUnread",
  "refusesTls",
];

type Wording = string | ((now: Partial<MemberFacts>, expected: Partial<MemberFacts>) => string);

const whether =
  (field: Field, ifExpected: string, otherwise: string): Wording =>
  (_now, expected) =>
    expected[field] === "yes" || expected[field] === true || expected[field] === "up" ? ifExpected : otherwise;

const wordings: Readonly<Partial<Record<Field, Wording>>> = {
  process: whether("process", "etcd is not seen to run", "etcd is not seen to have stopped"),
  config: "etcd does not run with the new settings",
  peer: whether("peer", "its peer port does not answer", "its peer port still answers"),
  serving: whether("serving", "it does not answer clients", "it still answers clients"),
  caughtUp: "it has no leader, or has not caught up with the others",
  connected: "it is not known to be connected with the others",
  version: (_now, { version }) => `it does not report version ${version}`,
  fragmented: "its database file has not shrunk",
  belowQuota: "its database is not below its quota",
  leader: whether("leader", "it is not the leader", "it is still the leader"),
  learner: whether("learner", "it is not listed as a learner", "it is still a learner"),
  listed: (_now, { listed }) =>
    listed === "absent" ? "it is still in the member list" : "the member list does not show it as expected",
  listedPeerUrl: "the member list has another peer URL for it",
  unit: "its unit or manifest is not the expected one",
  enabled: whether("enabled", "it is not set to start at boot", "it is still set to start at boot"),
  data: "its data directory is not as expected",
  move: "its data has not moved",
  otherOwner: "its data or keys still belong to another user",
  directories: "its directories are missing, or have another owner or mode",
  releases: "etcd's programs on its host are not the expected ones",
  trust: "its certificates are not the expected ones",
  trustedCas: "it does not trust the expected CAs",
  marker: "its host's record of the member is not as expected",
  staged: "the new data on its host is not as expected",
  restore: "its host's record of the restore is not as expected",
  recoveryNoted: "its host's record of the recovery is not as expected",
  controlPlane: "the pods of the control plane are not as expected",
  apiServer: whether("apiServer", "its API server is not ready", "its API server still runs"),
};

/** @returns clauses joined by semicolons, such as "it does not answer clients" */
export function unmetInWords(now: Partial<MemberFacts> = {}, expected: Partial<MemberFacts> = {}): string {
  const unmet = (Object.keys(expected) as Field[]).filter((field) => !equal(now[field], expected[field]));
  const first = ofStart.find((field) => unmet.includes(field));
  const follows = (field: Field): boolean =>
    (ofStart.includes(field) && field !== first) || (ofAnswer.includes(field) && unmet.includes("serving"));
  const clauses = unmet
    .filter((field) => !follows(field))
    .flatMap((field) => wordings[field] ?? [])
    .map((wording) => (typeof wording === "string" ? wording : wording(now, expected)));
  return clauses.length > 0 ? clauses.join("; ") : "neither its host nor the cluster shows the change";
}
