/** What git is to ignore in a directory of records. The operator may have chosen one that has other files too. */
import { recordFormats, type RecordKind } from "./record-format.ts";

/** These lie on the hosts, or in a directory of the records. */
const elsewhere: readonly RecordKind[] = [
  "cas.json",
  "peer-names.json",
  "revoked.json",
  "last-backup.json",
  "quorate-key-paths.json",
  "member.json",
  "restore.json",
  "restore.before.json",
  "recovery.json",
  "stops.json",
  "sessions.json",
];

const files = Object.keys(recordFormats).filter(
  (kind) => kind.endsWith(".json") && !elsewhere.some((other) => other === kind),
);

const directories = [
  "pki",
  "passwords",
  "signing",
  "backups",
  "backup-notes",
  "snapshots",
  "runs",
  "lock",
  "turn",
  "serve-lease",
];

/** With `hosts: local`. Operators often have directories of these names. */
const ofLocalMembers = [
  "/bin/etcd-v*",
  "/bin/current",
  "/bin/.*",
  ...["data*", "certificates", "run", "state", ".*"].map((name) => `/members/*/${name}`),
];

export const recordPatterns: readonly string[] = [
  ...files.map((name) => `/${name}`),
  "/service.env",
  ...directories.map((name) => `/${name}/`),
  ...ofLocalMembers,
];
