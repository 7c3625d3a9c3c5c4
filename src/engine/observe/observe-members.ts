/** Observes the members of a cluster of which only endpoints are known. Changes nothing. */
import {
  asEtcdError,
  type Cluster,
  type ListedMember,
  type MemberListing,
  type MemberMetrics,
} from "../../adapters/etcd/cluster.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { bootstrappedAnswers } from "./bootstrapped-answers.ts";
import { endpointAfter } from "./failed-request.ts";
import { isFounder } from "./founded-anew.ts";
import { deadlineOf } from "./health.ts";
import {
  foundNameOf,
  identifyMembers,
  isFrom,
  newestListing,
  type SeenMembers,
  type UrlAnswer,
} from "./identify-members.ts";
import { reporterOf, withMetrics } from "./member-metrics.ts";
import { observeEndpoint, observeEndpoints } from "./observe.ts";
import { findTwins } from "./twins.ts";
import { findUnheard } from "./unheard-peers.ts";

/** Milliseconds to connect to an advertised URL. It is short, since packets to another network are often dropped. */
const dialDeadline = 2_000;

interface Asking {
  readonly cluster: Cluster;
  /** Milliseconds for each request. */
  readonly deadline: number;
}

/**
 * Asks the endpoints, and then the other members at the URLs that they advertise. Never rejects because of a member.
 * @param earlier the member list of an earlier observation, for when no endpoint returns one
 */
export async function observeMembers(
  connection: Connection,
  world: Pick<ConnectionWorld, "cluster" | "authority" | "clock">,
  earlier?: MemberListing,
): Promise<SeenMembers> {
  const at = world.clock.now();
  const answered = await observeEndpoints(connection, world);
  const byName = { ...answered, ...bootstrappedAnswers(connection, answered) };
  const asking = { cluster: world.cluster, deadline: deadlineOf(connection) };
  const endpoints = await withTwins(
    asking,
    connection.members.map(({ name, client }) => ({
      url: client.url,
      endpoint: byName[name] ?? { state: "not-asked" },
    })),
  );
  const listed = (newestListing(endpoints) ?? earlier)?.members ?? [];
  const others = listed
    .filter(({ id }) => !endpoints.some((answer) => isFrom(answer, id)))
    .filter((entry) => !isFounder(byName[foundNameOf(entry, connection) ?? ""]));
  const advertised = await Promise.all(others.map((entry) => askAdvertised(asking, entry, endpoints)));
  const metrics: MemberMetrics[] = [];
  const complete = async ({ url, endpoint }: UrlAnswer): Promise<UrlAnswer> => {
    // A proxy reports its own metrics, or those of any member.
    if (endpoint.state !== "serving" || endpoint.isProxy === true) return { url, endpoint };
    const read = await readMetrics(asking, url, endpoint.status.memberId, listed.length);
    metrics.push(...read);
    return { url, endpoint: { ...endpoint, status: withMetrics(endpoint.status, read) } };
  };
  const [atEndpoints, atAdvertised] = await Promise.all([
    Promise.all(endpoints.map(complete)),
    Promise.all(advertised.flat().map(complete)),
  ]);
  const answers = [...atEndpoints, ...atAdvertised];
  const unasked = others.filter(
    ({ id, clientUrls }) =>
      !answers.some((answer) => isFrom(answer, id)) && !endpoints.some(({ url }) => clientUrls.includes(url)),
  );
  const leaders = answers.filter(isOfLeader).map(({ url }) => url);
  const unheard = await findUnheard(
    world,
    leaders,
    unasked.map(({ id }) => id),
  );
  return identifyMembers(connection, { at, atEndpoints, atAdvertised, metrics, unheard, earlier });
}

const isOfLeader = ({ endpoint }: UrlAnswer): boolean =>
  endpoint.state === "serving" && endpoint.status.leaderId === endpoint.status.memberId;

async function withTwins({ cluster, deadline }: Asking, answers: readonly UrlAnswer[]): Promise<UrlAnswer[]> {
  const direct = answers.flatMap(({ url, endpoint }) =>
    endpoint.state === "serving" && endpoint.isProxy !== true ? [{ url, status: endpoint.status }] : [],
  );
  const twins = await findTwins(direct, cluster, deadline);
  return answers.map(({ url, endpoint }) => {
    const twinOf = twins.get(url);
    return { url, endpoint: endpoint.state === "serving" && twinOf !== undefined ? { ...endpoint, twinOf } : endpoint };
  });
}

/** With TLS at the endpoints no URL without it is asked, so that a password is never sent in the clear. */
function askAdvertised(
  { cluster, deadline }: Asking,
  entry: ListedMember,
  endpoints: readonly UrlAnswer[],
): Promise<UrlAnswer[]> {
  const scheme = endpoints.every(({ url }) => url.startsWith("https:")) ? /^https:/ : /^https?:/;
  const urls = entry.clientUrls.filter(
    (url) => scheme.test(url) && URL.canParse(url) && !endpoints.some((answer) => answer.url === url),
  );
  return Promise.all(
    urls.map(async (url) => {
      const member = cluster.member(url);
      const failure = await member.connect(dialDeadline).catch(asEtcdError);
      return {
        url,
        endpoint: failure === undefined ? await observeEndpoint(member, deadline) : endpointAfter(failure),
      };
    }),
  );
}

/** A balancer sends each request for metrics to any of the members, so it is repeated until the right one answers. */
async function readMetrics(
  { cluster, deadline }: Asking,
  url: string,
  id: string,
  members: number,
): Promise<MemberMetrics[]> {
  const all: MemberMetrics[] = [];
  do {
    const read = await cluster.member(url).metrics?.(deadline);
    if (read === undefined) break;
    all.push(read);
    if ((reporterOf(read) ?? id) === id) break;
  } while (all.length < 2 * members);
  return all;
}
