/** The log is that of a client of etcd. Its errors show a cause only now and then; etcd's own log shows more. */
import { byHand, command, etcdctl, withBlank } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClientErrorKind } from "../../evidence/log-evidence.ts";
import type { Found, Judge } from "../../finding.ts";

interface Meaning {
  readonly what: string;
  /** Absent where the message does not show the cause. */
  readonly remedy?: Remedy;
}

const meanings: Readonly<Record<ClientErrorKind, Meaning>> = {
  space: {
    what: "etcd's database has reached its quota, and the alarm NOSPACE refuses writes",
    remedy: { kind: "recover-space" },
  },
  corrupt: { what: "etcd has found that its members' data differs, and the alarm CORRUPT refuses requests" },
  "other-cluster": {
    what: "the etcd inside this program is of another cluster than its peers: it has bootstrapped its own instead of joining, or has old data",
    remedy: byHand`stop it, move its data directory aside, and start it so that it joins the others (for PD: with --join, and without --initial-cluster)`,
  },
  "too-large": {
    what: "a request or an answer is larger than the limit of etcd or of the client",
    remedy: byHand`store less in one request, or raise max-request-bytes (max-txn-ops) and the client's own limit`,
  },
  expired: {
    what: "a certificate of etcd or of this client has expired, or a clock is wrong",
    remedy: byHand`check the clock, and renew the certificates of etcd and of this client`,
  },
  authority: {
    what: "the client and etcd do not trust the same CA",
    remedy: byHand`give the client the CA of etcd's certificate, and a certificate of the CA that etcd trusts`,
  },
  unnamed: {
    what: "etcd's certificate lacks the address or name that the client dials",
    remedy: byHand`dial a name that the certificate has, or issue it again with this one`,
  },
  "refused-certificate": {
    what: "etcd refuses the client's certificate: it is missing, has expired, or is of another CA",
    remedy: byHand`give the client a valid certificate of the CA in trusted-ca-file`,
  },
  scheme: {
    what: "one side speaks TLS, and the other plain HTTP",
    remedy: byHand`use the scheme of etcd's listen-client-urls in the client's endpoints`,
  },
  token: {
    what: "the client keeps a token that has expired, or that a restart or a change of users has invalidated",
    remedy: byHand`restart the client, and update its library so that it logs in again`,
  },
  login: {
    what: "etcd has authentication on, and the client has no user, a wrong password, or too few rights",
    remedy: byHand`give the client a user whose role covers its keys`,
  },
  "gateway-name": {
    what: "etcd's gateway refuses a client certificate that has a CN while authentication is on",
    remedy: byHand`give the client a certificate without a CN, and a password`,
  },
  "api-off": { what: "etcd does not serve the API that the client uses: v2 is off since 3.4, or the gateway is off" },
  "second-learner": {
    what: "etcd has a learner already, which is still catching up or was left by a join that failed",
    remedy: byHand`wait until it is promoted, or remove it: ${etcdctl("member", "list")} shows its ID`,
  },
  "change-refused": { what: "etcd refuses to change its members: one is down, has never started, or is a learner" },
  "no-such-member": {
    what: "the client names a member ID that the cluster does not have: that member was removed, and its ID was kept",
    remedy: byHand`look for that ID in the output of ${etcdctl("member", "list")}; if a member was removed, move its data aside, and add the member again`,
  },
  "dials-any-address": {
    what: "etcd advertises 0.0.0.0, or the endpoint is that address, so the client dials its own host",
    remedy: byHand`put an address that clients can dial in etcd's advertise-client-urls, and in the client's endpoints`,
  },
  "no-leader": { what: "etcd has no leader: too few members run, or they cannot reach each other" },
  overloaded: { what: "etcd applies writes more slowly than they come: too many writes, or a slow disk" },
  slow: { what: "etcd answers too slowly or changes its leader: a slow disk, too little CPU, or a lost quorum" },
  learner: { what: "the member is still a learner: it has not caught up, or nothing promotes it" },
  "not-bootstrapped": {
    what: "etcd has not started yet: the cluster was never bootstrapped, or the node has no address or settings for it",
  },
  selinux: {
    what: "SELinux denies etcd access to a file",
    remedy: byHand`give etcd's directories the label that its policy allows, such as container_file_t, or mount them with :Z`,
  },
  disk: {
    what: "the file system of etcd's data is read-only, full or failing",
    remedy: byHand`read the kernel's log on that host, and repair that file system or free space on it`,
  },
  "unhealthy-member": { what: "a member of etcd is unhealthy, so what manages the cluster does not go on" },
  unknown: { what: "it has an error about etcd whose meaning is not known" },
  "crash-loop": { what: "etcd's container crash-loops: it fails, or kubelet stops it" },
  unresolved: {
    what: "the name of etcd does not resolve at the client",
    remedy: byHand`correct the endpoint or the DNS; the name of a pod resolves only while the pod exists`,
  },
  refused: { what: "nothing listens at etcd's endpoint: etcd is down or crash-loops, or listens elsewhere" },
  unreachable: { what: "no packet gets through to etcd: its host is down, or a firewall drops them" },
  compacted: {
    what: "the client asks for a revision that etcd has compacted",
    remedy: byHand`make the client list its keys again, or restart it; keep more history in etcd`,
  },
  lease: { what: "a lease has expired before it was renewed: etcd or the client has stalled" },
  deadline: {
    what: "etcd does not answer in time: it is down, has no quorum or is slow, or the endpoint or TLS is wrong",
  },
};

function logOfEtcd(program: string | undefined): Remedy {
  const journal = (unit: string): Remedy =>
    byHand`save etcd's own log on its host with ${command("journalctl", "-u", unit, "--no-pager")}, and give that to doctor`;
  if (program === "k3s") return journal("k3s");
  if (program === "Talos")
    return byHand`save etcd's own log with ${command("talosctl", "logs", "etcd")}, and give that to doctor`;
  if (program === "PD") return byHand`give doctor the whole log of PD, which has the lines of its etcd`;
  if (program === "Patroni") return journal("etcd");
  if (["kube-apiserver", "kubeadm", "kubelet", "RKE2"].includes(program ?? ""))
    return byHand`on a control plane node, find etcd's container with ${command("crictl", "ps", "-a", "--name", "etcd")}, and give doctor its log from crictl logs`;
  return byHand`give doctor etcd's own log: from ${command("journalctl", "-u", "etcd", "--no-pager")}, docker logs, or kubectl logs --previous`;
}

/** No log of etcd shows the way from the client. */
function tryFrom(client: string, endpoint: string | undefined): Remedy {
  const health = command("etcdctl", "endpoint", "health", "--endpoints", endpoint ?? "ENDPOINT");
  const step = endpoint === undefined ? withBlank(health) : health;
  return byHand`where ${client} runs, try ${step}, and add its CA, certificate and key if it has them`;
}

export const clientError: Judge = {
  id: "client-error",
  texts: ["retrying of unary invoker failed", "context deadline exceeded", "Failed to get list of machines"],
  cause: "the log is a client's, such as kube-apiserver's or Patroni's; doctor says what its error can mean",
  remedy: "give doctor etcd's own log",
  judge: ({ sources, verdict, members }) =>
    sources.flatMap(({ of = "the log", client }): Found[] => {
      const errors = client?.errors.filter(({ kind }) => Object.hasOwn(meanings, kind)) ?? [];
      const [first] = errors;
      if (first === undefined) return [];
      const { what, remedy } = meanings[first.kind];
      const whose = client?.program ?? "a client";
      // RKE2's journal has only the lines of an etcd that it runs for a moment at its start.
      const hasLog = whose !== "RKE2" && members.some(({ log }) => log !== undefined);
      const impact = members.length === 0 ? "member" : "risk";
      const further = hasLog ? tryFrom(whose, first.endpoint) : logOfEtcd(client?.program);
      const test = hasLog
        ? "where etcd's log has no fault, the cause is on the way from the client, or at a time that the log lacks"
        : "etcd's own log tells these apart";
      return [
        {
          members: [],
          symptom: hasLog
            ? `the requests of ${whose} to etcd fail`
            : `this is the log of ${whose}, not of etcd, and it has errors about etcd`,
          // A cluster that was asked tells how it is now.
          impact: verdict === undefined ? impact : "note",
          certainty: remedy === undefined ? "possible" : "likely",
          what,
          test: remedy === undefined ? test : undefined,
          evidence: errors
            .slice(0, 3)
            .map(({ text, count, endpoint }) => `${of} (${count}×): ${text}${endpoint ? `, at ${endpoint}` : ""}`),
          remedies: remedy === undefined ? [further] : [remedy, { ...further, if: "that does not help" }],
        },
      ];
    }),
};
