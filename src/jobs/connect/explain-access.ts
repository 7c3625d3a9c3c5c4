/** For any command on a connection: names a refused login, a missing permission, a bad certificate or a wrong port. */
import { EtcdError } from "../../adapters/etcd/cluster.ts";
import { refusalIn } from "../../adapters/etcd/keys/error-names.ts";
import { QuorateError, QuorateErrors, type ErrorCode } from "../../base/errors/errors.ts";
import { needsRecordedClient, specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { askForCause, askForRefusal, isByHand } from "./explain-no-quorum.ts";

type Failure = QuorateError | EtcdError;

/** How commands fail when they cannot ask the members. */
const symptoms: readonly ErrorCode[] = ["E_NO_QUORUM", "E_NO_LEADER", "E_NOT_SERVING"];

/** @returns the error to report; the same one when it has nothing to do with access, or no cause is found */
export async function explainAccess<Thrown>(
  failure: Thrown,
  connection: Connection,
  api: Pick<ConnectionWorld, "cluster" | "authority" | "clock">,
): Promise<Thrown | QuorateError> {
  const problems: readonly unknown[] = failure instanceof QuorateErrors ? failure.problems : [failure];
  const [suspect] = problems.filter(isSuspect);
  if (suspect === undefined) return failure;
  if (!isByHand(connection)) return (await askForRefusal(suspect, connection, api).catch(() => undefined)) ?? failure;
  // Files that have become unreadable must not hide the failure.
  const client = await api.authority.storedClient().catch(() => undefined);
  if (client === undefined && (needsRecordedClient(connection) || connection.login?.ca !== undefined)) return failure;
  const sign = refusedLineOf(suspect);
  const refusal = refusalIn(sign ?? "");
  if (refusal === undefined) return (await askForCause(suspect, connection, api)) ?? failure;
  // Every verb loads this file, and the judges are slow to load.
  const { loginOf } = await import("../../engine/diagnosis/evidence/of-observation.ts");
  const { describeRefusal } = await import("../../engine/diagnosis/judges/of-access.ts");
  const login = loginOf({ spec: connection, client });
  const { what, next } = describeRefusal(refusal, "etcd", login, specBehind(connection) !== undefined);
  return new QuorateError("E_AUTH_REFUSED", what, { found: sign, next, cause: suspect });
}

function isSuspect(problem: unknown): problem is Failure {
  if (problem instanceof EtcdError) return true;
  if (!(problem instanceof QuorateError) || isExplained(problem)) return false;
  return symptoms.includes(problem.code) || refusedLineOf(problem) !== undefined;
}

/** Commands quote etcd's words at the end of their message, or of a line of what they found. */
function refusedLineOf(failure: Failure): string | undefined {
  const found = failure instanceof QuorateError ? failure.details.found : undefined;
  return [failure.message, ...(found?.split("\n") ?? [])].find((line) => refusalIn(line) !== undefined);
}

/** An inner job has named the cause already. */
const isExplained = ({ code, cause }: QuorateError): boolean =>
  code === "E_AUTH_REFUSED" || (cause instanceof QuorateError && cause.code === "E_NO_QUORUM");
