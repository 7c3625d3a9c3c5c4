/** The lines after which etcd ends because of its host. */
import type { LogPattern } from "../pattern.ts";
import { groups, ifFatal, unless } from "./reading.ts";

/** These have their own judges, and may stand behind any failed step. */
export const lackOfMeans = /no space left|quota exceeded|too many open files/;

/** The host, or its files, keep etcd from running. */
/** etcd has just made this directory, so its user has the rights. Windows cannot rename one with locked files. */
export const renameOfWal = /rename \S+wal\.tmp \S+: permission denied/;

export const ofHost: readonly LogPattern[] = [
  {
    kind: "permission-denied",
    texts: [": permission denied", ": Permission denied"],
    label: "exited: permission denied",
    read: ifFatal(
      unless(
        renameOfWal,
        groups(
          /\b(?:open|mkdir|l?stat) (?<path>\/[^:]{1,400}): permission denied/,
          /(?:^|[\s'‘("])(?<path>[\w.@+-]*\/[\w./@:+-]+)['’"]?: permission denied/i,
          /\b(?:open|mkdir) (?<path>[\w.@+-]+): permission denied/,
        ),
      ),
    ),
  },
  {
    kind: "permission-denied",
    texts: [": operation not permitted", "error listing data dir: /"],
    isHint: true,
    read: ifFatal(groups(/ (?<path>\/[\w./@:+-]+): operation not permitted/, /data dir: (?<path>\S+)/)),
  },
  {
    kind: "disk-failing",
    texts: [
      "ead-only file system",
      "nput/output error",
      "structure needs cleaning",
      "stale NFS file",
      "stale file handle",
      "no locks",
    ],
    label: "exited: its disk fails",
    read: ifFatal(
      groups(/(?<error>read-only file system|input\/output error|structure needs cleaning|stale |no locks)/i),
    ),
  },
  {
    kind: "wal-is-mount-point",
    texts: ["device or resource busy"],
    label: "exited: its WAL directory is a mount point",
    read: ifFatal(groups(/create (?:WAL|wal error).*? (?:unlinkat|remove|rename \S+) (?<path>[^:]{1,400}): device or/)),
  },
  {
    kind: "data-deleted",
    texts: ["no such file or directory"],
    label: "exited: its files are gone",
    read: ifFatal(groups(/(?:failed to purge|save).*? (?<path>(?:\/[^:]{0,400}|\S*)\/(?:snap|wal))\S*: no such file/)),
  },
  {
    kind: "file-missing",
    texts: ["no such file or directory", ": is a directory", "The system cannot find the"],
    label: "exited: a file is missing",
    read: ifFatal(
      groups(
        /\b(?:open|stat|read|mkdir) (?<path>\/[^:]{1,400}|\S+): (?<error>no such file|is a directory|The system cannot)/,
      ),
    ),
  },
  {
    kind: "out-of-memory",
    texts: ["runtime: out of memory", "fatal error: out of memory", "cannot allocate memory"],
    isHint: true,
    read: ifFatal(() => ({ fields: { by: "runtime" } })),
  },
  {
    kind: "wrong-architecture",
    texts: ["xec format error", "cannot execute binary file", "can only be run on AMD64 processors"],
    label: "exited: wrong architecture",
    read: ifFatal(),
  },
  {
    kind: "address-not-local",
    texts: ["bind: cannot assign requested address", "bind: can't assign requested address"],
    label: "exited: its host lacks its address",
    read: ifFatal(groups(/listen tcp[46]? \[?(?<address>[^\s\]]*)\]?:\d+: bind/, /bind: /)),
  },
  {
    kind: "port-taken",
    texts: ["bind: address already in use", "bind: Only one usage of each socket"],
    label: "exited: its port is taken",
    read: ifFatal(groups(/listen tcp[46]? (?<address>\S*:(?<port>\d+)): bind/, /bind: /)),
  },
  {
    kind: "unusable-certificate",
    texts: [
      "tls: private key",
      "tls: failed to find",
      "tls: failed to parse",
      "tls: found a certificate rather than a key",
      "x509: malformed",
      "asn1: ",
      "KeyFile and CertFile",
      "TLS key/cert (--cert-file, --key-file) must be provided",
    ],
    label: "exited: unusable certificate",
    read: ifFatal(
      groups(/(?<mismatch>does not match public key)|(?<unset>KeyFile and CertFile|must be provided)/, /^/),
    ),
  },
  {
    kind: "invalid-flag",
    texts: ["flag provided but not defined: ", '" for flag -'],
    read: ifFatal(groups(/flag provided but not defined: -+(?<unknown>[\w.-]+)/, /" for flag -+(?<flag>[\w.-]+)/)),
  },
  {
    kind: "invalid-flag",
    texts: ["flag needs an argument: ", "bad flag syntax: ", 'panic: unknown level "', "panic: unrecognized level: "],
    read: ifFatal(groups(/needs an argument: -+(?<flag>[\w.-]+)/, /^/)),
  },
];
