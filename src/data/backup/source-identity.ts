/** Which of the answering members can be the source of a backup. Only its answer shows who is behind an endpoint. */
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { platformOfCluster } from "../../platforms/of-cluster.ts";
import { isBeforeRecovery } from "../lineage/compare.ts";
import { identityInStatus } from "../lineage/identity.ts";
import { namePattern } from "./manifest.ts";
import { NoSoundSource, type Answers, type PassedOver, type Source } from "./source.ts";

/** The members that a recovery has removed, by the operator's records. */
export interface Removed {
  readonly clusterId: string;
  readonly memberIds: readonly string[];
}

export const possibleSources = (connection: Connection, answers: Answers, removed?: Removed): Answers =>
  withoutLoneMembers(connection, withoutRemoved(oncePerMember(connection, answers), removed));

export function passingOver(
  answers: Answers,
  isUnfit: (one: Source) => boolean,
  why: Omit<PassedOver, "member">,
): Answers {
  const unfit = [...answers.serving, ...answers.isolated].filter(isUnfit);
  return {
    serving: answers.serving.filter((one) => !isUnfit(one)),
    isolated: answers.isolated.filter((one) => !isUnfit(one)),
    silent: [...answers.silent, ...unfit.map(({ name }) => ({ member: name, ...why }))],
  };
}

/** Such members have the cluster's ID, and may be enough for a quorum of their own. */
function withoutRemoved(answers: Answers, removed: Removed | undefined): Answers {
  const answering = [...answers.serving, ...answers.isolated];
  const isRecorded = ({ status }: Source): boolean =>
    status.clusterId === removed?.clusterId && removed.memberIds.includes(status.memberId);
  // A cluster that another operator has created again has the same IDs.
  const stillListed = answering.flatMap((one) => (isRecorded(one) ? [] : one.listed.map(({ id }) => id)));
  const isRemoved = (one: Source): boolean =>
    (isRecorded(one) && !stillListed.includes(one.status.memberId)) ||
    answering.some((other) => isBeforeRecovery(identityInStatus(other.status), identityInStatus(one.status)));
  return passingOver(answers, isRemoved, { reason: "removed", message: "runs with its data from before a recovery" });
}

const canBeLone = (connection: Connection): boolean =>
  platformOfCluster(connection).restartsWithoutData === true && connection.members.length > 1;

const isLone = ({ listed }: Source): boolean => listed.length === 1;

const message = "lists only itself, as a member does that was started without its data";

/**
 * kubelet starts a member again that has lost its data, and it may bootstrap an empty cluster of one, even with the ID
 * of the real one. So a member that lists only itself is passed over, if a member answers that knows others.
 */
function withoutLoneMembers(connection: Connection, answers: Answers): Answers {
  const answering = [...answers.serving, ...answers.isolated];
  if (!canBeLone(connection) || answering.every(isLone)) return answers;
  return passingOver(answers, isLone, { reason: "cut-off", message });
}

/** The only member that answers lists only itself. */
export class OnlyLoneMember extends NoSoundSource {}

/** @param answers of `possibleSources` @throws OnlyLoneMember */
export function demandNotLone(connection: Connection, { serving, isolated, silent }: Answers): void {
  const [only, ...others] = [...serving, ...isolated];
  if (!canBeLone(connection) || only === undefined || others.length > 0 || !isLone(only)) return;
  const why = `of the ${connection.members.length} members in the cluster file only ${only.name} answers, and it ${message}`;
  throw new OnlyLoneMember("E_SNAPSHOT", why, silent);
}

/** Two endpoints of one member must not count as two voters of a majority. */
function oncePerMember(connection: Connection, answers: Answers): Answers {
  if (specBehind(connection) !== undefined) return answers;
  const idOf = ({ status }: Source): string => `${status.clusterId} ${status.memberId}`;
  const ids = answers.serving.map(idOf);
  const serving = answers.serving.filter((one, index) => ids.indexOf(idOf(one)) === index);
  return { ...answers, serving: serving.map(withoutProxy) };
}

/** etcd's gRPC proxy lists itself in place of the members. */
const withoutProxy = (source: Source): Source =>
  source.listed.some(({ id }) => id === source.status.memberId) ? source : { ...source, listed: [] };

/** The names of the voters that no endpoint has led to. */
export function unseenBy({ listed }: Source, { serving, isolated }: Answers): string[] {
  const seen = new Set([...serving, ...isolated].map(({ status }) => status.memberId));
  return listed
    .filter(({ id, isLearner }) => !isLearner && !seen.has(id))
    .map(({ id, name }) => (namePattern.test(name) ? name : id))
    .sort();
}

/** The first that a manifest accepts: the name in the cluster file, the name in the member list, or the member's ID. */
export function nameInManifest({ name, status, listed }: Source): string {
  const published = listed.find(({ id }) => id === status.memberId)?.name ?? "";
  return [name, published].find((one) => namePattern.test(one)) ?? status.memberId;
}
