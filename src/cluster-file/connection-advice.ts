/** Advice for an operator without a cluster file: its commands name the endpoints, and none of them needs hosts. */
import { withFlags } from "../base/errors/advice.js";
import { catalogue } from "../base/errors/catalogue.js";
import { QuorateError, type ErrorCode } from "../base/errors/errors.js";
import { connectionFlags, type Connection } from "./connection.js";

const onCluster = /`quorate (status|health|hash-check|compact|defrag|recover-space|doctor)`/g;
const onVaults = /`quorate (backups|backup( ls| verify| --allow-stale)?)`/g;
const needsHosts = /`quorate (up|plan|rebuild|recover|unlock|upgrade|certs|logs?)[` ]|cluster file/;

const again = "and run the same command again";

/** In place of advice that needs hosts. */
const withoutHosts: Partial<Record<ErrorCode, string>> = {
  E_NO_QUORUM: `see \`quorate status\`, bring enough members back, ${again}`,
  E_FULL: `delete keys, or start the members with a higher --quota-backend-bytes, ${again}`,
  E_CORRUPT: "see `quorate hash-check`, and replace the member that differs",
  E_NOT_CONFIRMED: "check the plan, then run the same command again and agree, or give --yes",
};

/** @param next the advice for a cluster file; by default that of the code */
export function connectionAdvice(connection: Connection, code: ErrorCode, next: string = catalogue[code].next): string {
  const fitting = needsHosts.test(next) ? (withoutHosts[code] ?? `see \`quorate status\`, ${again}`) : next;
  return repeatFlags(fitting, connectionFlags(connection));
}

/**
 * Adds to each advised command without flags those that it needs. Both are "", or begin with a space.
 * @param vaults undefined leaves the commands on vaults to a caller that knows these flags
 */
export function repeatFlags(next: string, cluster: string, vaults?: string): string {
  const named = next.replaceAll(onCluster, (command) => withFlags(command, cluster));
  return vaults === undefined ? named : named.replaceAll(onVaults, (command) => withFlags(command, cluster + vaults));
}

export const withNext = (error: QuorateError, next: string): QuorateError =>
  next === error.next ? error : new QuorateError(error.code, error.message, { ...error.details, next });

/** The same error with such advice. Other values are returned as they are. */
export function withConnectionAdvice(connection: Connection, error: unknown): unknown {
  if (!(error instanceof QuorateError)) return error;
  return withNext(error, connectionAdvice(connection, error.code, error.next));
}
