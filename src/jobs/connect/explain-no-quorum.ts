/** Members that cannot be asked look like a cluster without a quorum. This replaces E_NO_QUORUM with the real cause. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import { adviceOf } from "../../base/errors/advised.ts";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { Answers, Observed } from "../../engine/diagnosis/evidence/of-observation.ts";
import { explainCauses } from "../../engine/diagnosis/explain.ts";
import { tlsRefusalOf } from "../../engine/observe/failed-request.ts";
import { servingIn, type Observation } from "../../engine/observe/observation.ts";
import { observeEndpoint, perMember } from "../../engine/observe/observe.ts";
import { observeAnswers, verdictOn } from "../../engine/diagnosis/verdict/observe-answers.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { readServedCertificates } from "./served-certificates.ts";
import { certificatesInPem } from "../../base/tls/parse.ts";

/** Milliseconds per request: the members have had their time, and a refusal comes at once. */
const timeoutMs = 2_000;

const ofReach: readonly string[] = ["no-route", "packets-dropped"];

const ownRefusal = "client-certificate";

type Api = Pick<ConnectionWorld, "cluster" | "authority" | "clock">;

/**
 * For a command that has only asked the members' API: any cause explains more than its failure does.
 * @returns the error to report; the same one unless it is E_NO_QUORUM with a cause or without evidence, or too few
 *   members could be read because most refuse this machine
 */
export async function explainSilence(failure: unknown, connection: Connection, api: Api): Promise<unknown> {
  if (failure instanceof QuorateError && failure.code === "E_SNAPSHOT")
    return (await askForRefusal(failure, connection, api)) ?? failure;
  if (!isNoQuorum(failure)) return failure;
  const answers = await observeAnswers(connection, api, await askAgain(connection, api), timeoutMs);
  return (await withCause(failure, answers)) ?? (await withoutEvidence(failure, answers)) ?? failure;
}

/** "No quorum" needs the same evidence as in `status`. @returns undefined where there is that evidence */
async function withoutEvidence(failure: QuorateError, answers: Answers): Promise<QuorateError | undefined> {
  const { spec: connection, observation } = answers;
  const unreached = unreachedIn(observation);
  const { state, summary } = await verdictOn(answers);
  if (unreached.length === 0 || state !== "unknown") return undefined;
  const isAnswered = servingIn(observation.etcd).length > 0;
  // What its own advice has for a member that answers, such as a stale copy, still works.
  const advice = isAnswered ? adviceOf(failure) : adviceFor(connection, byHand`see ${quorate("status")}`);
  const message = `it is unknown whether ${connection.name} has a quorum: ${summary}`;
  return new QuorateError("E_UNREACHABLE", message, { found: unreached.join("\n"), ...advice, cause: failure });
}

/** @returns the failure of each member that has neither answered nor refused, as behind a tunnel that has closed */
const unreachedIn = ({ etcd }: Pick<Observation, "etcd">): string[] =>
  Object.values(etcd).flatMap((one) =>
    one.state === "silent" && ["deadline", "unreachable"].includes(one.kind) ? [one.why] : [],
  );

/** Asks the members again. @returns an error that names the cause of the failure; undefined when none is found */
export const askForCause = async (
  failure: Error,
  connection: Connection,
  api: Api,
): Promise<QuorateError | undefined> =>
  withCause(failure, await observeAnswers(connection, api, await askAgain(connection, api), timeoutMs));

/** For any command, which may know that members are lost. @returns undefined unless this machine is what they refuse */
export async function askForRefusal(
  failure: Error,
  connection: Connection,
  api: Api,
): Promise<QuorateError | undefined> {
  const observation = await askAgain(connection, api);
  const endpoints = Object.values(observation.etcd);
  const refusals = endpoints.filter(tlsRefusalOf).length;
  const isServed = endpoints.some(({ state }) => state === "serving");
  if (refusals === 0 || (isServed && refusals * 2 <= endpoints.length)) return undefined;
  return withCause(failure, await observeAnswers(connection, api, observation, timeoutMs), ownRefusal);
}

async function askAgain(connection: Connection, api: Api): Promise<Observation> {
  const etcd = await perMember(connection.members, ({ client }) =>
    observeEndpoint(api.cluster.member(client.url), timeoutMs),
  );
  return { at: api.clock.now(), hosts: {}, trust: {}, etcd };
}

/**
 * For any command, which may know that members are lost: only expired certificates on most members overrule it.
 * @returns the error to report; E_CERT_EXPIRED in place of E_NO_QUORUM, or else the same one
 */
export async function explainExpiry(
  failure: unknown,
  connection: Connection,
  { authority, clock, ...routes }: Pick<ConnectionWorld, "authority" | "through" | "peerThrough" | "clock">,
): Promise<unknown> {
  if (!isNoQuorum(failure)) return failure;
  const identity = await authority.storedClient();
  const served = await perMember(connection.members, (member) =>
    readServedCertificates(member, identity, routes, timeoutMs),
  );
  const at = clock.now();
  const expired = Object.values(served).filter((pem) =>
    certificatesInPem(pem).some(({ validTo }) => Date.parse(validTo) < at),
  );
  if (expired.length * 2 <= connection.members.length) return failure;
  const client = { ca: await authority.trusted() };
  return (
    (await withCause(failure, { spec: connection, observation: { at, hosts: {}, etcd: {} }, client, served })) ??
    failure
  );
}

/** False for a cluster file with its certificates, where jobs find the causes themselves, and those on hosts too. */
export const isByHand = (connection: Connection): boolean =>
  specBehind(connection) === undefined || connection.login?.user !== undefined;

const isNoQuorum = (failure: unknown): failure is QuorateError =>
  failure instanceof QuorateError && failure.code === "E_NO_QUORUM";

/** @param needed the ID of a cause without which the others do not count */
async function withCause(failure: Error, evidence: Observed, needed?: string): Promise<QuorateError | undefined> {
  const { findConnectionCauses } = await import("../../engine/diagnosis/verdict/causes.ts");
  const causes = findConnectionCauses(evidence);
  if (!causes.some(({ id }) => needed === undefined || id === needed)) return undefined;
  const { text, ...instructions } = explainCauses(causes, "");
  const ids = causes.map(({ id }) => id);
  const { spec: connection } = evidence;
  // The failure may speak of a quorum, about which nothing is known while quorate cannot ask.
  const isUnasked = causes.every(({ id, onlyQuorate }) => onlyQuorate === true || id === "no-answer");
  const code = codeFor(ids, evidence);
  const saysNothing = (isByHand(connection) && isUnasked) || code === "E_UNREACHABLE" || ids.includes(ownRefusal);
  const symptom = saysNothing ? `quorate cannot ask ${connection.name}` : failure.message;
  return new QuorateError(code, `${symptom}. ${text}`, { ...instructions, cause: failure });
}

/** With a cluster file and its certificates, scripts expect E_NOT_SERVING for a refused login, and for a TLS alert. */
function codeFor(ids: readonly string[], { spec: connection, observation, own }: Observed): ErrorCode {
  if (ids.includes("ca-expired") || ids.includes("certificate-expired")) return "E_CERT_EXPIRED";
  const isClosed = Object.values(observation.etcd).some(
    (one) => one.state === "silent" && one.isAfterHandshake === true,
  );
  if (ids.includes(ownRefusal) && (isClosed || own?.person !== undefined)) return "E_CERT_REFUSED";
  if (isByHand(connection) && ids.includes("login-refused")) return "E_AUTH_REFUSED";
  if (ids.some((id) => ofReach.includes(id))) return "E_UNREACHABLE";
  return ids.includes("login-needs-quorum") ? "E_NO_QUORUM" : "E_NOT_SERVING";
}
