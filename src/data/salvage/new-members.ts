/** The members of a new cluster, as etcd's flag `--initial-cluster` names them. No name is resolved. */
import type { ListedMember } from "../../adapters/etcd/cluster.js";
import { memberIdOf } from "../../adapters/etcd/identity.js";
import { QuorateError } from "../../base/errors/errors.js";

/** A name becomes that of a folder. */
const namePattern = /^\w[\w.-]{0,199}$/;
const urlPattern = /^(?:http|unix)s?:\/\/(?:[\w.-]+|\[[\da-fA-F:.]+\]):(\d{1,5})$/;

/** @param text NAME=URL,NAME=URL; a name may be repeated for a further URL @throws QuorateError E_USAGE */
export function newMembers(text: string, token: string): ListedMember[] {
  const urlsByName = new Map<string, string[]>();
  const taken = new Set<string>();
  for (const part of text.split(",").map((one) => one.trim())) {
    const [, name = "", url = ""] = /^([^=]*)=(.*)$/s.exec(part) ?? [];
    const port = Number(urlPattern.exec(url)?.[1]);
    if (!namePattern.test(name)) throw invalid(part, "does not begin with a name of letters, digits, . _ or -, and =");
    if (!(port >= 1 && port <= 65_535))
      throw invalid(part, "has no URL of a scheme, a host and a port, without a path");
    if (taken.has(url)) throw invalid(part, "repeats a URL");
    taken.add(url);
    urlsByName.set(name, [...(urlsByName.get(name) ?? []), url].sort());
  }
  return Array.from(urlsByName, ([name, peerUrls]) => ({
    id: memberIdOf(peerUrls, token),
    name,
    peerUrls,
    clientUrls: [],
    isLearner: false,
  }));
}

const invalid = (part: string, predicate: string): QuorateError =>
  new QuorateError("E_USAGE", `--initial-cluster: ${JSON.stringify(part.slice(0, 100))} ${predicate}`, {
    expected: "NAME=PEER-URL,…, such as etcd-0=https://etcd-0.etcd:2380",
  });
