/** Takes the answers of members that have bootstrapped an empty cluster out of an observation. Pure. */
import type { Connection } from "../../cluster-file/connection.ts";
import type { MemberList } from "../../cluster-file/member-list.ts";
import { wasFound } from "../../cluster-file/target.ts";
import { answeringWith, witnessesAgainst } from "../members/bootstrapped.ts";
import { listInAnswer } from "../members/of-answer.ts";
import { servingIn, type EndpointObservation, type Observation, type ServingEndpoint } from "./observation.ts";

/** The `kind` of such a member's silent endpoint. */
export const foundedAnew = "founded-anew";

export function asFounder({ status }: ServingEndpoint): EndpointObservation {
  const why = `it was started without its data, and serves a new cluster of its own at revision ${status.revision}`;
  return { state: "silent", why, kind: foundedAnew };
}

/**
 * Only members that were found are judged so, since nothing says that mere endpoints belong to one cluster.
 * @param answers by the members' names or URLs
 * @returns those that must count for nothing, as silent
 */
export function bootstrappedAnswers(connection: Connection, answers: Observation["etcd"]): Observation["etcd"] {
  if (!wasFound(connection) || connection.members.length < 2) return {};
  const answering = servingIn(answers).flatMap((endpoint) => {
    const { name, status, listing } = endpoint;
    return listing === undefined ? [] : [{ endpoint, list: listInAnswer(name, status, listing) }];
  });
  const { memberList: known } = connection;
  // The answers have taken the place of one that was given earlier.
  const earlier = known === undefined || known.source === "answer" ? [] : [known];
  const all = [...answering.map(({ list }) => list), ...earlier];
  const founders = answering.filter(({ list }) => countsForNothing(list, all, connection.members.length));
  return Object.fromEntries(founders.map(({ endpoint }) => [endpoint.name, asFounder(endpoint)]));
}

/** A cluster that has begun again with all its members does serve, and its owner may have meant that. */
function countsForNothing(list: MemberList, all: readonly MemberList[], members: number): boolean {
  const witnesses = witnessesAgainst(list, all);
  if (witnesses.length === 0 || answeringWith(list, all).length >= members) return false;
  const isInUse = (list.revision ?? 0) > 1 && list.members.length >= members;
  return !isInUse || witnesses.some(({ source }) => source !== "backup");
}
