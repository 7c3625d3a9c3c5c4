/** Advice for an operator without a cluster file: its commands name the endpoints, and none of them needs hosts. */
import { withFlags } from "../base/errors/advice.js";
import { catalogue } from "../base/errors/catalogue.js";
import { QuorateError, type ErrorCode } from "../base/errors/errors.js";
import { connectionFlags, type Connection } from "./connection.js";

const commands = /`quorate (status|health|hash-check|compact|defrag|recover-space)`/g;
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
  return fitting.replaceAll(commands, (command) => withFlags(command, connectionFlags(connection)));
}

/** The same error with such advice. Other values are returned as they are. */
export function withConnectionAdvice(connection: Connection, error: unknown): unknown {
  if (!(error instanceof QuorateError)) return error;
  const next = connectionAdvice(connection, error.code, error.next);
  return next === error.next ? error : new QuorateError(error.code, error.message, { ...error.details, next });
}
