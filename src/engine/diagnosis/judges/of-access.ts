/** Why quorate cannot ask members, which may serve all other clients. */
import { failureCodes, type Listener } from "../../../adapters/etcd/cluster.ts";
import { refusalIn, type Refusal } from "../../../adapters/etcd/keys/error-names.ts";
import { byHand, namesText, onlyIf, quorate } from "../../../base/errors/advice.ts";
import { catalogue } from "../../../base/errors/catalogue.ts";
import type { ErrorCode } from "../../../base/errors/errors.ts";
import { remediesOf } from "../../../base/errors/advised.ts";
import { isTimeout } from "../../observe/observation.ts";
import { userFlags } from "../evidence/access.ts";
import type { Silence } from "../evidence/api-evidence.ts";
import type { ClusterEvidence } from "../evidence/cluster-evidence.ts";
import type { LoginEvidence } from "../evidence/installation-evidence.ts";
import type { Judge } from "../finding.ts";
import { platformOf } from "../site-of.ts";
import { firstWhy, givenMembers, judgeBySight, namesIn, silentMembers, type Sighting } from "./of-observed.ts";
import { clientCertificate, hasCopiedLogin, importRecords } from "./own-certificate.ts";
import { hasAnyAnswer, noRoute, packetsDropped } from "./out-of-reach.ts";

const noClientCertificate = judgeBySight({
  id: "no-client-certificate",
  cause: "this machine has no records of the cluster",
  remedy: "import the cluster's state file with `quorate state import`",
  sight(evidence) {
    const unasked = givenMembers(evidence).filter(({ api }) => api?.state === "unseen" && api.kind === "not-asked");
    if (unasked.length === 0 || evidence.access.kind !== "cluster-file") return [];
    const remedy = unasked.some(({ data }) => data?.content === "member")
      ? byHand`get a state file from the machine that manages the cluster, and import it with ${importRecords}`
      : onlyIf("the cluster does not exist yet", byHand`create it with ${quorate("up")}`);
    const what = "this machine has no client certificate for the cluster";
    return [{ members: namesIn(unasked), what, evidence: [], remedies: [remedy], onlyQuorate: true }];
  },
});

/** Failures of SSH that say nothing about whether the member runs. */
const sshFailures: readonly ErrorCode[] = [
  "E_SSH_DENIED",
  "E_SSH_KEY_UNUSABLE",
  "E_SSH_PASSWORD_ONLY",
  "E_SSH_HOST_KEY_UNKNOWN",
  "E_SSH_HOST_KEY_CHANGED",
  "E_SSH_ALGORITHMS",
  "E_SSH_CONFIG",
  "E_SSH_MISSING",
];

export const isSshFailure = ({ code }: Silence): boolean => sshFailures.some((failure) => failure === code);

const sshLogin = judgeBySight({
  id: "ssh-login",
  cause: "the members' ports are reached through SSH, and that login fails",
  remedy: "make `ssh` to the host work",
  sight: (evidence) =>
    sshFailures.flatMap((code): Sighting[] => {
      const affected = silentMembers(evidence).filter(({ api }) => api.code === code);
      if (affected.length === 0) return [];
      const members = namesIn(affected);
      const what = `the SSH login fails, through which quorate reaches ${namesText(members)}`;
      const remedies = remediesOf(catalogue[code]) ?? [];
      return [{ members, what, evidence: firstWhy(affected), remedies, onlyQuorate: true }];
    }),
});

const loginRefused = judgeBySight({
  id: "login-refused",
  texts: ["user name is empty", "authentication failed", "permission denied"],
  cause: "authentication is enabled, and the user is missing, wrong or lacks a permission",
  remedy: "log in as a user with the role root",
  sight(evidence) {
    const { login = {}, access } = evidence;
    const refusals = givenMembers(evidence).flatMap(({ name, api }) =>
      api?.state === "denied" ? [{ name, why: api.why }] : [],
    );
    const why = refusals[0]?.why;
    if (why === undefined) return [];
    const members = namesIn(refusals);
    const etcd = `etcd on ${namesText(members)}`;
    const { what, next } = describeRefusal(
      refusalIn(why) ?? "login-refused",
      etcd,
      login,
      access.kind === "cluster-file",
    );
    const remedy =
      login.user === undefined && hasCopiedLogin(evidence)
        ? byHand`give the user kube-etcd-healthcheck-client the role root; ${platformOf(evidence).name} logs in as that user too`
        : byHand`${next}`;
    return [{ members, what, evidence: [why], remedies: [remedy], onlyQuorate: true }];
  },
});

/** @param etcd who refuses, such as "etcd on a and b" */
export function describeRefusal(
  refusal: Refusal,
  etcd: string,
  login: LoginEvidence,
  hasClusterFile: boolean,
): { readonly what: string; readonly next: string } {
  const user = login.user ?? /(?:^|, )CN=((?:\\.|[^,])*)/.exec(login.certificate?.subject ?? "")?.[1];
  if (refusal === "permission-denied" && user !== undefined && (login.user !== undefined || !hasClusterFile))
    return {
      what: `the user ${user} lacks a permission in ${etcd}`,
      next: "log in as a user who may use these keys; snapshots, hashes and maintenance need the role root. Name the user with --user; without a cluster file, you can also give the user's certificate with --cert and --key",
    };
  if (login.isToken === true)
    return { what: `${etcd} refuses the token`, next: "give a token of this cluster that has not expired" };
  const what = `${etcd} refuses quorate's credentials${user === undefined ? "" : ` for the user ${user}`}`;
  if (login.user !== undefined) return { what, next: "correct the user's name or password" };
  const takesVariables = login.isOfFile !== true && login.here === undefined;
  // Without `--client-cert-auth`, etcd takes no user from a certificate.
  if (refusal === "login-missing")
    return {
      what: `${etcd} requires credentials, and quorate names no user`,
      next: `name a user with ${takesVariables ? "--user or ETCDCTL_USER" : userFlags(login.here)}; the role root allows all commands`,
    };
  const where = hasClusterFile ? " (`tls.client`)" : "";
  return { what, next: `use the certificate of a user with the role root${where}, or create that user with this role` };
}

type AtPort = Listener | "nothing";

/** `what` is followed by the names. */
type Wordings = Partial<Record<AtPort, readonly [what: string, next: string]>>;

/** Only endpoints without a cluster file are typed by hand. */
function atEndpoints(evidence: ClusterEvidence, wordings: Wordings): Sighting[] {
  if (evidence.access.kind === "cluster-file") return [];
  return Object.entries(wordings).flatMap(([found, [what, next]]) => {
    const affected = silentMembers(evidence).filter(({ api }) => atPort(api) === found);
    if (affected.length === 0) return [];
    const members = namesIn(affected);
    return {
      members,
      what: `${what} ${namesText(members)}`,
      evidence: firstWhy(affected),
      remedies: [byHand`${next}`],
    };
  });
}

function atPort(silence: Silence): string | undefined {
  const { kind, code = "", listener } = silence;
  if (kind === "refused") return "nothing";
  // The probe came later than the request, and a member may have started or stopped since.
  const isMisunderstood = kind === "tls" || code === failureCodes.notEtcd || code.startsWith("ERR_HTTP2");
  if (listener === "etcd-without-grpc" && !isMisunderstood) return undefined;
  if (listener === "silent" && !isTimeout(silence)) return undefined;
  return listener ?? (code === failureCodes.notEtcd ? "foreign" : undefined);
}

const onlyQuorate = (sighting: Sighting): Sighting => ({ ...sighting, onlyQuorate: true });
const clientPort = "name a port of etcd's --listen-client-urls, usually 2379";

const wrongPort = judgeBySight({
  id: "wrong-port",
  cause: "the endpoint is a peer port, or not etcd's",
  remedy: "name a client port",
  sight: (evidence) =>
    atEndpoints(evidence, {
      "peer-port": ["etcd serves its peers, not clients, at", clientPort],
      foreign: ["something else than etcd's API answers at", clientPort],
      "etcd-without-grpc": [
        "etcd answers HTTP, but not the gRPC of its v3 API, at",
        `${clientPort}; a proxy on the way must pass HTTP/2`,
      ],
    }).map(onlyQuorate),
});

const wrongScheme = judgeBySight({
  id: "wrong-scheme",
  texts: ["first record does not look like a TLS handshake"],
  cause: "the endpoint has https:// where the port has no TLS, or the reverse",
  remedy: "write the other scheme",
  sight: (evidence) =>
    atEndpoints(evidence, {
      tls: [
        "TLS is required at",
        "write the endpoint with https://, and name the certificates with --cacert, --cert and --key",
      ],
      plaintext: ["etcd serves without TLS at", "write the endpoint with http://"],
    }).map(onlyQuorate),
});

export const noAnswer = judgeBySight({
  id: "no-answer",
  texts: ["connection refused", "context deadline exceeded"],
  cause: "no endpoint answers; `status` says so, and for doctor the cause is not known",
  remedy: "check the endpoints, and give doctor the members' logs",
  isOnlySign: true,
  sight(evidence) {
    // One member that is down is no mistake in the endpoints.
    if (hasAnyAnswer(evidence)) return [];
    return atEndpoints(evidence, {
      silent: [
        "connections are accepted, but get no answer, at",
        "check the port; if it is etcd's, read its log: it may hang, or wait for a quorum since its start",
      ],
      closing: [
        "connections are accepted and closed at once at",
        "check the port, and that the tunnel or balancer there reaches a running etcd",
      ],
      nothing: ["connections are refused at", "check the address and the port, and that etcd runs"],
    });
  },
});

export const accessJudges: readonly Judge[] = [
  noRoute,
  packetsDropped,
  wrongPort,
  wrongScheme,
  clientCertificate,
  noClientCertificate,
  loginRefused,
  sshLogin,
];
