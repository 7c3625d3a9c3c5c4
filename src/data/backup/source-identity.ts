/** Without a cluster file, an endpoint is not a member: only its answer shows which member is behind it. */
import { specBehind, type Connection } from "../../cluster-file/connection.js";
import { namePattern } from "./manifest.js";
import type { Answers, Source } from "./source.js";

/** Two endpoints of one member must not count as two voters of a majority. */
export function oncePerMember(connection: Connection, answers: Answers): Answers {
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
