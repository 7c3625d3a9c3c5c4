/** Members that cannot be asked look like a cluster without a quorum. This replaces E_NO_QUORUM with the real cause. */
import { QuorateError } from "../../base/errors/errors.js";
import type { Connection } from "../../cluster-file/connection.js";
import type { Evidence } from "../../engine/observe/causes/cause.js";
import { certificatesInPem, hasExpired } from "../../engine/observe/causes/certificates.js";
import { explainCauses } from "../../engine/observe/causes/explain.js";
import { findConnectionCauses } from "../../engine/observe/causes/find-causes.js";
import { gatherLogin } from "../../engine/observe/causes/gather.js";
import { observeEndpoint, perMember } from "../../engine/observe/observe.js";
import type { ConnectionWorld } from "../../world/world.js";
import { readServedCertificates } from "./served-certificates.js";

/** Milliseconds per request: the members have had their time, and a refusal comes at once. */
const timeoutMs = 2_000;

/**
 * For a command that has only asked the members' API: any cause explains more than its failure does.
 * @returns the error to report; the same one unless it is E_NO_QUORUM and a cause is found
 */
export async function explainSilence(
  failure: unknown,
  connection: Connection,
  api: Pick<ConnectionWorld, "cluster" | "authority" | "clock">,
): Promise<unknown> {
  if (!isNoQuorum(failure)) return failure;
  const etcd = await perMember(connection.members, ({ client }) =>
    observeEndpoint(api.cluster.member(client.url), timeoutMs),
  );
  return withCause(failure, await gatherLogin(connection, api, { at: api.clock.now(), hosts: {}, etcd }));
}

/**
 * For any command, which may know that members are lost: only expired certificates on most members overrule it.
 * @returns the error to report; E_CERT_EXPIRED in place of E_NO_QUORUM, or else the same one
 */
export async function explainExpiry(
  failure: unknown,
  connection: Connection,
  { authority, through, clock }: Pick<ConnectionWorld, "authority" | "through" | "clock">,
): Promise<unknown> {
  if (!isNoQuorum(failure)) return failure;
  const identity = await authority.storedClient();
  const served = await perMember(connection.members, (member) =>
    readServedCertificates(member, identity, through, timeoutMs),
  );
  const at = clock.now();
  const expired = Object.values(served).filter((pem) => certificatesInPem(pem).some((leaf) => hasExpired(leaf, at)));
  if (expired.length * 2 <= connection.members.length) return failure;
  const client = { ca: await authority.trusted() };
  return withCause(failure, { spec: connection, observation: { at, hosts: {}, etcd: {} }, client, served });
}

const isNoQuorum = (failure: unknown): failure is QuorateError =>
  failure instanceof QuorateError && failure.code === "E_NO_QUORUM";

function withCause(failure: QuorateError, evidence: Evidence<Connection>): QuorateError {
  const causes = findConnectionCauses(evidence);
  if (causes.length === 0) return failure;
  const { text, next } = explainCauses(causes, "");
  const isExpired = causes.some(({ id }) => id === "ca-expired" || id === "certificate-expired");
  const code = isExpired ? "E_CERT_EXPIRED" : "E_NOT_SERVING";
  return new QuorateError(code, `${failure.message}. ${text}`, { next, cause: failure });
}
