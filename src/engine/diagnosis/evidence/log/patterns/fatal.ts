/** The lines after which etcd 3.0 to 3.7 ends, by cause. */
import type { LogLine, LogPattern } from "../pattern.js";
import { damagePatterns } from "./damage.js";
import { lackOfMeans, ofHost, renameOfWal } from "./of-host.js";
import { fieldOf, groups, ifFatal, textOf, unless } from "./reading.js";
import { refusedSettings } from "./refused-settings.js";

/** The member list in the error of a member that joins, as --initial-cluster would have it. */
function listedIn(line: LogLine): string {
  const members = textOf(line).matchAll(/PeerURLs:\[([^\]]*)\][^{]*\{Name:(\S*) /g);
  return [...members].flatMap(([, urls = "", name]) => urls.split(" ").map((url) => `${name}=${url}`)).join(",");
}

/** "failed to resolve URL to match --initial-cluster" also stands before names that resolve to different addresses. */
const failedLookup = /no such host|server misbehaving|\blookup \S|failed to resolve (?!\S+ to match )/;

const ofData: readonly LogPattern[] = [
  {
    kind: "known-bug",
    texts: ["assertion failed: tx closed", "unexpected removal of unknown", "removed all voters"],
    label: "exited: a known bug",
    read: ifFatal(groups(/(?<bug>tx closed|removal of unknown|removed all voters)/)),
  },
  {
    kind: "data-directory-unfit",
    texts: ["invalid datadir", " to be empty, got ", "without desired file permission", "file already locked"],
    label: "exited: it cannot use its data directory",
    read: ifFatal(groups(/(?<why>invalid datadir|to be empty|desired file permission|already locked)/)),
  },
  {
    kind: "data-directory-unfit",
    texts: [": not a directory"],
    read: ifFatal(groups(/data directory.*: (?<why>not a directory)/)),
  },
  {
    kind: "data-directory-unfit",
    texts: ["v2 http proxy has already been deprecated"],
    read: ifFatal(groups(/(?<why>v2 http proxy)/)),
  },
  {
    kind: "file-system-unfit",
    texts: [
      "cannot open database at",
      "failed to open database",
      "create wal error",
      "failed to create WAL",
      "failed to fsync the parent",
    ],
    label: "exited: its file system lacks a function",
    read: ifFatal(
      groups(
        /invalid argument|no such device(?! or)|errno 524|operation not supported|function not implemented/,
        renameOfWal,
      ),
    ),
  },
  {
    kind: "old-database",
    texts: [
      "failed to find database snapshot file",
      "does not match with snapshot (index",
      "of the backend is missing",
    ],
    label: "exited: its database is older than its Raft snapshot",
    read: ifFatal(),
  },
  {
    kind: "old-database",
    texts: [
      "snap: snapshot file doesn't exist",
      "failed to recover v3 backend from snapshot",
      "recovering backend from snapshot",
    ],
    isHint: true,
    read: unless(lackOfMeans),
  },
  {
    kind: "lost-entries",
    texts: ["Was the raft log corrupted, truncated, or lost?", "is out of range [lastIndex("],
    label: "exited: it has lost entries",
    read: groups(
      /tocommit\((?<commit>\d+)\) is out of range \[lastIndex\((?<last>\d+)\)/,
      /raft log corrupted|tocommit/,
    ),
  },
  {
    kind: "log-contradicted",
    texts: [
      "conflict with committed entry",
      "is out of range [committed(",
      "is out of range [prevApplied(",
      "unexpected committed entry index",
      "first index of committed entry[",
      "missing log entry [last: ",
    ],
    label: "exited: its Raft log does not fit",
    read: ifFatal(),
  },
  ...damagePatterns.map((pattern) => ({ ...pattern, read: ifFatal(unless(lackOfMeans)) })),
  {
    kind: "data-inconsistent",
    texts: ["found data inconsistency with peers"],
    label: "exited: its data differs",
    read: ifFatal(),
  },
  {
    kind: "v2-content",
    texts: ["detected disallowed custom content in v2store", "detected disallowed v2 WAL", "illegal v2store content"],
    label: "exited: it has data of the v2 API",
    read: ifFatal(),
  },
  {
    kind: "member-unknown",
    texts: ["failed to update; member unknown"],
    label: "exited: its database does not list a member",
    read: ifFatal(),
  },
  {
    kind: "binary-too-old",
    texts: ["invalid downgrade", "cannot be downgraded", '" is not supported'],
    label: "exited: its etcd is too old",
    read: ifFatal((line) => {
      const text = textOf(line);
      const named = /(?:cluster version: |version ")(\d+\.\d+)/.exec(text)?.[1];
      if (named === undefined && !text.includes("downgrade")) return undefined;
      return { fields: { needed: named ?? fieldOf(line, "determined-cluster-version") } };
    }),
  },
];

const ofJoining: readonly LogPattern[] = [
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

const ofSettings: readonly LogPattern[] = [
  {
    kind: "conflicting-variable",
    texts: ["conflicting environment variable"],
    label: "exited: a variable conflicts with a flag",
    read: ifFatal((line) => {
      const variable = /\bETCD_[A-Z\d_]+/.exec(`${line.message} ${fieldOf(line, "environment-variable")}`)?.[0];
      return variable === undefined ? {} : { fields: { variable } };
    }),
  },
  {
    kind: "wrong-architecture",
    texts: ["ETCD_UNSUPPORTED_ARCH"],
    read: (line) => {
      const text = textOf(line);
      // 3.5 says "is set" also where it is not, but then as an error.
      const isRefused = /without ETCD_|is not set/.test(text) || (line.level === "error" && text.includes("is set"));
      const arch = /_ARCH=(\w+)/.exec(text)?.[1] ?? /^\w+$/.exec(fieldOf(line, "arch"))?.[0] ?? "ARCH";
      return isRefused ? { fields: { arch } } : undefined;
    },
  },
  {
    kind: "invalid-flag",
    texts: ["failed to verify flags", "error verifying flags"],
    label: "exited: invalid flag",
    read: refusedSettings,
  },
  {
    kind: "invalid-flag",
    texts: [
      "couldn't find local name",
      "is not a valid flag",
      "error setting up initial cluster",
      "unexpected error setting up ",
      "expected IP in URL for binding",
      "has duplicate url",
      "invalid boolean value",
      "error parsing CompactionRetention",
      "initial cluster unset",
      " for ETCD_",
      "unexpected TLS cipher suite",
      "auth: invalid auth options",
      " are mutually exclusive (cn",
      " are mutually exclusive (hostname",
      "--enable-v2 and --v2-deprecation",
      "must both be present or both absent",
      "cannot bind both --",
      "--auto-compaction-mode is undefined",
      "unsupported compaction mode",
      "discovery URL should not be set",
      "selfSignedCertValidity is invalid",
      "member exists with identical ID",
    ],
    read: ifFatal(unless(/no such host|failed to resolve/, refusedSettings)),
  },
  {
    kind: "invalid-flag",
    texts: ["advertise client URLs are not set", "this etcd process must advertise accessible url"],
    isHint: true,
    read: () => ({ fields: { settings: "advertise-client-urls" } }),
  },
];

/** For a line, the first that applies counts. */
export const fatalPatterns: readonly LogPattern[] = [
  ...ofHost.map((pattern) => ({ ...pattern, isGeneral: true })),
  ...ofData,
  ...ofJoining,
  ...ofSettings,
];
