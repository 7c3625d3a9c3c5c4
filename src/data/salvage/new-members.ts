/** The members of a new cluster, as etcd's flag `--initial-cluster` names them. No name is resolved. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { memberIdOf } from "../../adapters/etcd/identity.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { initialMembers } from "../../cluster-file/flags/initial-cluster.ts";

/** A name becomes that of a folder. */
const namePattern = /^\w[\w.-]{0,199}$/;
const urlPattern = /^(?:http|unix)s?:\/\/(?:[\w.-]+|\[[\da-fA-F:.]+\]):(\d{1,5})$/;

/** @param text NAME=URL,NAME=URL; a name may be repeated for a further URL @throws QuorateError E_USAGE */
export function newMembers(text: string, token: string): ListedMember[] {
  const members = initialMembers(text);
  if (members.length === 0) throw invalid(text.trim(), withoutName);
  const taken = new Set<string>();
  for (const { name, peerUrls } of members)
    for (const url of peerUrls) {
      const part = url === "" ? name : `${name}=${url}`;
      const port = Number(urlPattern.exec(url)?.[1]);
      if (!namePattern.test(name)) throw invalid(part, withoutName);
      if (!(port >= 1 && port <= 65_535))
        throw invalid(part, "has no URL of a scheme, a host and a port, without a path");
      if (taken.has(url)) throw invalid(part, "repeats a URL");
      taken.add(url);
    }
  return members.map(({ name, peerUrls: written }) => {
    const peerUrls = written.toSorted();
    return { id: memberIdOf(peerUrls, token), name, peerUrls, clientUrls: [], isLearner: false };
  });
}

const withoutName = "does not begin with a name of letters, digits, . _ or -, and =";

const invalid = (part: string, predicate: string): QuorateError =>
  new QuorateError("E_USAGE", `--initial-cluster: ${JSON.stringify(part.slice(0, 100))} ${predicate}`, {
    expected: "NAME=PEER-URL,…, such as etcd-0=https://etcd-0.etcd:2380",
  });
