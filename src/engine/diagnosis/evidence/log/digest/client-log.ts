/** What the log of one of etcd's clients says about etcd. Only the words of known errors are kept: never a key. */
import type { ClientError, ClientErrorKind, ClientLogEvidence } from "../../log-evidence.ts";
import type { ParsedLine } from "../lines/parse-line.ts";
import { harmless } from "../lines/readable.ts";

/** The first that matches decides, and the earlier ones tell more. */
const errors: Readonly<Record<ClientErrorKind, RegExp>> = {
  space: /(?:mvcc: )?database space exceeded|alarm:NOSPACE/,
  corrupt: /etcdserver: corrupt cluster|alarm:CORRUPT/,
  "other-cluster": /[Ee]tcd cluster ID mismatch/,
  "too-large": /etcdserver: request is too large|message larger than max \(\d+ vs\. \d+\)|too many operations in txn/,
  expired: /certificate has expired(?: or is not yet valid)?|tls: expired certificate|certificate expired/,
  authority: /certificate signed by unknown authority|CERTIFICATE_VERIFY_FAILED|unknown certificate authority/,
  unnamed:
    /certificate is valid for [\w.:*, -]{1,200}, not [\w.:-]+|doesn't contain any IP SANs|certificate host mismatch/,
  "refused-certificate": /tls: (?:bad certificate|certificate required)|alert bad certificate/,
  scheme:
    /first record does not look like a TLS handshake|HTTP response to HTTPS client|malformed HTTP response|error reading server preface: EOF|WRONG_VERSION_NUMBER/,
  token: /etcdserver: invalid auth token|revision of auth store is old/,
  login: /etcdserver: (?:authentication failed|user name is empty|permission denied)/,
  "gateway-name": /CommonName of client sending a request against gateway/,
  "api-off": /404 page not found|response is invalid json|unsupported protocol scheme/,
  "second-learner": /etcdserver: too many learner members/,
  "change-refused":
    /etcdserver: (?:unhealthy cluster|re-configuration failed|Peer URLs already exists|can only promote a learner)/,
  "no-such-member": /etcdserver: member not found/,
  "no-leader": /etcdserver: no leader|cluster has no leader/,
  overloaded: /etcdserver: too many requests/,
  slow: /etcdserver: (?:request timed out|leader changed)/,
  learner: /rpc not supported for learner/,
  "not-bootstrapped": /Waiting for etcd spec|please run `?talosctl bootstrap|etcd is waiting to join the cluster/,
  selinux: /avc: +denied/,
  disk: /read-only file system|no space left on device|input\/output error/,
  "unhealthy-member":
    /etcd has unhealthy members|etcd cluster is not healthy|members? (?:is|are) unhealthy|failed to report healthy|not all members are/,
  "crash-loop": /restarting failed container[= ]etcd\b|Containerd\(etcd\).{0,80}going to restart|CrashLoopBackOff/,
  unresolved:
    /no such host|could not resolve|Name or service not known|[Tt]emporary failure in name resolution|server misbehaving/,
  "dials-any-address": /dial tcp 0\.0\.0\.0:\d+/,
  refused: /[Cc]onnection refused/,
  unreachable: /[Nn]o route to host|i\/o timeout|[Nn]etwork is unreachable|ConnectTimeoutError/,
  compacted: /required revision has been compacted/,
  lease: /etcdserver: requested lease not found/,
  deadline:
    /context deadline exceeded|DeadlineExceeded|Read timed out|No more machines in the cluster|has no healthy etcd endpoint|cluster is unavailable or misconfigured|\[-\]etcd failed|Failed to get list of machines/,
  unknown:
    /^(?:[EF]\d{4} |ERRO|FATA)|level=(?:error|fatal)|"level":"(?:error|fatal)"|\bERROR\b|\[FATAL\]|service\[etcd\]\(Failed\)|Health check failed/,
};

const kinds = Object.keys(errors) as ClientErrorKind[];

const programs: readonly (readonly [string, RegExp])[] = [
  ["Talos", /\[talos\] /],
  ["etcd-manager", /etcd-manager|etcdserver\.go:\d+\]|etcd cluster reconciliation loop/],
  ["SELinux", /^type=AVC /],
  ["k3s", /\bk3s\b/],
  ["RKE2", /\brke2\b/],
  [
    "kube-apiserver",
    /apiserver received an error|storage_decorator\.go|cacher\.go|creat(?:e|ing) storage (?:backend|factory)/,
  ],
  ["kubelet", /^kubelet$|pod_workers\.go/],
  ["kubeadm", /\bkubeadm (?:init|join|upgrade|reset)\b|\[check-etcd\]|error execution phase/],
  ["Patroni", /\b[Pp]atroni\b|Failed to get list of machines|Lock owner: |Request to server http/],
  ["Milvus", /\b[Mm]ilvus\b|rootcoord|datacoord|querycoord|session_util\.go/],
  ["PD", /\bpd-server\b|Placement Driver|\["run server failed"\]/],
  ["APISIX", /\b(?:apisix|APISIX)\b(?!-etcd)|config_etcd\.lua/],
  ["Calico", /\b[Cc]alico|\bfelix\b/],
  ["Cilium", /\b[Cc]ilium\b|subsys=(?:kvstore|etcd)/],
  ["flannel", /\bflanneld?\b|Couldn't fetch network config/],
  ["etcdctl", /\betcdctl\b|etcd-endpoints:\/\/\S+#initially|is unhealthy: failed to commit proposal/],
  ["kube-apiserver", /kube-apiserver|Error from server/],
];

const aboutEtcd = /[Ee]tcd|:2379\b|^Error: |test data store connection|desc = "transport: /;
/** What came before one of these is over. */
const connected =
  /ETCD server is now running|is up and running|data store connection OK|Serving securely on|\[etcd\]\(Running\): Health check successful/;
/** Their watches fall behind a compaction now and then, and they list again. */
const watchers = ["kube-apiserver", "k3s", "RKE2"];
const mostExamined = 4000;

export class ClientLog {
  private program: string | undefined;
  private rank = programs.length;
  private mentionsEtcd = false;
  /** The number of the line with the last error. */
  lastError = 0;
  private readonly errors = new Map<ClientErrorKind, ClientError>();

  add({ envelope, program = "" }: ParsedLine, number: number): void {
    const text = envelope.body.slice(0, mostExamined);
    const rank = programs.slice(0, this.rank).findIndex(([, sign]) => sign.test(program) || sign.test(text));
    if (rank >= 0) {
      this.rank = rank;
      this.program = programs[rank]?.[0];
    }
    if (connected.test(text)) this.errors.clear();
    if (!aboutEtcd.test(text) && !(this.program === "Patroni" && text.includes("ERROR"))) return;
    this.mentionsEtcd ||= !text.startsWith("Error: ") || /etcd/i.test(text);
    const kind = kinds.find((one) => errors[one].test(text));
    if (kind === undefined || (kind === "compacted" && watchers.includes(this.program ?? ""))) return;
    this.lastError = number;
    const count = (this.errors.get(kind)?.count ?? 0) + 1;
    const known = count > 1 ? this.errors.get(kind) : undefined;
    this.errors.set(kind, known === undefined ? firstError(kind, text) : { ...known, count });
  }

  /** @returns undefined when nothing shows that a client of etcd wrote it */
  evidence(): ClientLogEvidence | undefined {
    const all = this.mentionsEtcd ? kinds.flatMap((kind) => this.errors.get(kind) ?? []) : [];
    const found = all.filter(({ kind }) => kind !== "unknown" || all.length === 1);
    return found.length === 0 && this.program === undefined ? undefined : { program: this.program, errors: found };
  }
}

function firstError(kind: ClientErrorKind, line: string): ClientError {
  const endpoint = /(?:(?<![\w.*-])[a-z\d][a-z\d.-]{0,252}|\[[\da-f:]{2,45}\]):2379\b/.exec(line)?.[0];
  return {
    kind,
    count: 1,
    text: kind === "unknown" ? "an error" : harmless(errors[kind].exec(line)?.[0] ?? ""),
    endpoint: endpoint && harmless(endpoint),
  };
}
