/** The lines after which etcd ends because it cannot join or form its cluster. */
import type { LogLine, LogPattern } from "../pattern.ts";
import { groups, ifFatal, textOf, unless } from "./reading.ts";

/** The member list in the error of a member that joins, as --initial-cluster would have it. */
function listedIn(line: LogLine): string {
  const members = textOf(line).matchAll(/PeerURLs:\[([^\]]*)\][^{]*\{Name:(\S*) /g);
  return [...members].flatMap(([, urls = "", name]) => urls.split(" ").map((url) => `${name}=${url}`)).join(",");
}

/** "failed to resolve URL to match --initial-cluster" also stands before names that resolve to different addresses. */
const failedLookup = /no such host|server misbehaving|\blookup \S|failed to resolve (?!\S+ to match )/;

export const ofJoining: readonly LogPattern[] = [
  {
    kind: "data-missing",
    texts: ["has already been bootstrapped"],
    label: "exited: it has no data, and is not new",
    read: ifFatal(groups(/member (?<id>[\da-f]{1,16}) has already/, /has already/)),
  },
  {
    kind: "member-removed",
    texts: ["has been permanently removed from the cluster"],
    label: "exited: it was removed",
  },
  { kind: "member-removed", texts: ["data-dir used by this member must be removed"], isHint: true },
  {
    kind: "too-many-learners",
    texts: ["membership: too many learner members"],
    label: "exited: it counts too many learners",
    read: ifFatal(),
  },
  {
    kind: "member-count-unequal",
    texts: ["member count is unequal"],
    label: "exited: initial-cluster is not the member list",
    read: ifFatal((line) => ({ fields: { listed: listedIn(line) } })),
  },
  {
    kind: "peer-url-mismatch",
    texts: [
      "resolved urls: ",
      "(resolved from ",
      "but missing from --initial-",
      "unmatched member while checking PeerURLs",
      "no match found for existing member",
      "--initial-cluster must include",
    ],
    label: "exited: its peer URL is not the listed one",
    read: ifFatal(
      unless(failedLookup, (line) => {
        const text = textOf(line);
        const [, inCluster = "", own = ""] = /-cluster has (\S+) but missing from [\w-]+=(\S+)/.exec(text) ?? [];
        const isOwn = /but missing from|must include|to match --initial-cluster/.test(text) ? "true" : "";
        return { fields: { inCluster, own, isOwn, listed: listedIn(line) } };
      }),
    ),
  },
  {
    kind: "name-unresolved",
    texts: ["no such host", "failed to resolve", "server misbehaving"],
    label: "exited: a name does not resolve",
    read: ifFatal(
      unless(
        /SRV|cluster info|cluster response|health check|rejected connection|dial tcp|reach the peer/,
        groups(/lookup (?<host>[\w.-]+)/, failedLookup),
      ),
    ),
  },
  // Their cause is at the end of a long line.
  { kind: "peer-url-mismatch", texts: ["error validating peerURLs"], isHint: true, read: ifFatal() },
  {
    kind: "peer-url-mismatch",
    texts: [" to match --initial-cluster"],
    isHint: true,
    read: ifFatal(() => ({ fields: { isOwn: "true" } })),
  },
  {
    // etcd ends with these hints when `initial-cluster` lacks its own URL, and 3.4 logs that error only as "info".
    kind: "peer-url-mismatch",
    texts: ["please set --discovery flag", "--discovery flag is not set", "discovery settings (i.e., --discovery"],
    isHint: true,
    read: () => ({ fields: { isOwn: "true" } }),
  },
  {
    kind: "join-failed",
    texts: ["cannot fetch cluster info from peer urls", "incompatible with current running cluster"],
    label: "exited: it cannot join",
    read: ifFatal(groups(/(?<version>incompatible with)/, /^/)),
  },
  {
    kind: "discovery-failed",
    texts: [
      "registered with discovery service",
      "duplicated name has already been registered",
      "discovery token was already used",
      "do not reuse the discovery token",
      "do not reuse discovery token",
      "please generate a new discovery token",
      "discovery: found duplicate ",
      "found duplicate peer from discovery service",
      "discovery: token not found",
      "discovery: invalid URL",
      "discovery: cluster is full",
      "discovery: size key",
      "discovery: too many retries",
      "discovery: bad discovery endpoint",
      "error querying DNS SRV records",
      "cannot find local etcd member",
    ],
    label: "exited: discovery has failed",
    read: groups(/(?<srv>SRV)/, /^/),
  },
];
