/** Describes a member whose host was not read: by its entry in the member list, and otherwise like another. Pure. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { DraftMember } from "../../cluster-file/draft.ts";
import { listedName } from "./member-list.ts";
import { dialable, urlsIn } from "../../engine/observe/settings/urls.ts";

/** @param model a member whose host was read @throws QuorateError E_ADOPT_LAYOUT */
export function goneMember(entry: ListedMember, model: DraftMember | undefined): DraftMember {
  const name = listedName(entry);
  const [peer] = dialable(urlsIn(entry.peerUrls.join(",")));
  const [client] = dialable(urlsIn(entry.clientUrls.join(",")));
  if (peer === undefined)
    throw new QuorateError("E_ADOPT_LAYOUT", `${name} has no peer URL that other machines can dial`, {
      found: entry.peerUrls.join(", "),
    });
  const address = client?.host ?? peer.host;
  const clientPort = client === undefined ? (model?.client?.port ?? "2379") : String(client.port);
  const peerEnd = {
    ...(peer.host !== address && { address: peer.host }),
    ...(peer.port !== 2380 && { port: String(peer.port) }),
  };
  return {
    name,
    address,
    ...(clientPort !== "2379" && { client: { port: clientPort } }),
    ...(Object.keys(peerEnd).length > 0 && { peer: peerEnd }),
    ...(model?.paths !== undefined && { paths: model.paths }),
  };
}
