/** Adds the members on other machines to those that were found in containers. */
import type { Connection } from "../../cluster-file/connection.js";
import { initialMembers } from "../../cluster-file/flags/initial-cluster.js";
import { addressIn } from "../../cluster-file/any-address.js";
import { addressesOf } from "../../cluster-file/workload-spec.js";
import { memberListOf, othersIn, type Entry } from "../../use-cases/found/other-members.js";
import { openClusterApi } from "../../world/open.js";
import { recordedMembers } from "./records.js";

/** No member is asked unless an earlier list names one that was not found. */
export async function withOthers(connection: Connection): Promise<Connection> {
  const { workload, records } = connection;
  const [first, ...rest] = workload?.members.filter(({ place }) => place.kind === "engine") ?? [];
  if (first === undefined || records === undefined) return connection;
  const placed = [addressesOf(first), ...rest.map(addressesOf)] as const;
  const firstLists = [first, ...rest].map(({ settings }) => initialMembers(settings["initial-cluster"]));
  const earlier = [await recordedMembers(records), ...firstLists].map((list) => list.filter(isOutsideOfEngine));
  if (othersIn(earlier.flat(), placed).length === 0) return connection;
  const api = await openClusterApi(connection);
  const list = await memberListOf(api.cluster, { placed, earlier }).finally(() => api.close());
  const others = othersIn(list.filter(isOutsideOfEngine), placed);
  const endpoints = others.map(({ name, clientUrl: url }) => ({ name, client: { url } }));
  return { ...connection, others, members: [...connection.members, ...endpoints] };
}

/** A name without a dot is a container's, which means nothing on this machine. */
const isOutsideOfEngine = ({ peerUrls: [url = ""] }: Entry): boolean =>
  URL.canParse(url) && /[.:]/.test(addressIn(url).host);
