/** The lines after which etcd 3.0 to 3.7 ends, by cause. */
import type { LogPattern } from "../pattern.ts";
import { damagePatterns } from "./damage.ts";
import { lackOfMeans, ofHost, renameOfWal } from "./of-host.ts";
import { ofJoining } from "./of-joining.ts";
import { fieldOf, groups, ifFatal, textOf, unless } from "./reading.ts";
import { refusedSettings } from "./refused-settings.ts";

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
