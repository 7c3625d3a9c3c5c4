/** Who has written a line: etcd, what runs it, or another program. */
import { prompt, type ParsedLine } from "../lines/parse-line.ts";

/** Other Go programs log JSON of the same shape. */
const etcdCaller =
  /^(?:(?:etcdmain|etcdserver|embed|rafthttp|raft|mvcc|wal|snap|v3rpc|v3compactor|v[23]discovery|traceutil|membership|etcdhttp|txn|lease|osutil|netutil|fileutil|backend|v3@[^/]*|raft@[^/]*|bbolt@[^/]*)\/[\w-]+|auth\/(?:store|simple_token|jwt)|flags\/flag|api\/capability)\.go:/;
const etcdText =
  /^(?:raft\d|etcd Version: |(?:etcdmain|rafthttp|embed): |\[WARNING\] Deprecated '--logger)|\b[CEWNID] \| (?:etcd|embed|raft|mvcc|wal|snap|pkg\/|auth|compactor|lease|discovery)|\betcd \d\d:\d\d:\d\d\.\d\d /;
const ofServer =
  /etcd\/server\/|etcdmain|etcdserver[./]\S|\bb?bolt[.@/]|etcd\/(?:raft|wal|mvcc)\b|\/member\/(?:snap|wal)|\/bitnami\/etcd|\/var\/lib\/etcd/;

export function isOnlyEtcds({ format, fields, envelope, program }: ParsedLine): boolean {
  const { caller } = fields;
  if (format === "json" && typeof caller === "string" && etcdCaller.test(caller)) return true;
  if ((format === "text" || format === "plain") && etcdText.test(envelope.body.slice(0, 400))) return true;
  return program === "etcd" || fields["local-member-id"] !== undefined;
}

export const mentionsEtcd = ({ format, envelope: { body } }: ParsedLine): boolean =>
  (format !== "foreign" || prompt.test(body)) && /\betcd\b|:23(?:79|80)\b/i.test(body);

/** It names a package or a file that no client has. */
export const mentionsServer = ({ format, envelope }: ParsedLine): boolean =>
  format !== "foreign" && ofServer.test(envelope.body);

export const mayBeEtcds = ({ format, program }: ParsedLine): boolean =>
  format === "json" || format === "text" || program?.includes("etcd") === true;

/** Nothing shows that another program wrote it. */
export const isByEtcd = ({ format, program }: ParsedLine): boolean =>
  format === "json" || format === "text" || (format === "plain" && (program?.includes("etcd") ?? true));

/** The lines of other programs may contain anything. */
export const belongsInTail = (line: ParsedLine): boolean =>
  isByEtcd(line) || (line.format === "plain" && line.program === "systemd");
