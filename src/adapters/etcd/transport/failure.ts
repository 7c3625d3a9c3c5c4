/** Converts errors of sockets and TLS to EtcdError, by their codes. */
import { constants } from "node:os";
import { EtcdError, type EtcdMessage } from "../cluster.ts";
import type { Address } from "./address.ts";

interface CodedError {
  readonly code?: unknown;
  readonly message?: unknown;
  /** OpenSSL's description, without the thread, the source file and the line that its message has. */
  readonly reason?: unknown;
}

const nameLookup = new Set(["ENOTFOUND", "EAI_AGAIN", "EAI_FAIL", "EAI_NODATA", "EAI_NONAME", "ENODATA", "ESERVFAIL"]);

/**
 * A failure before any request was sent.
 * @param url for the message.
 * @param error of the socket, TLS, or the HTTP/2 session.
 */
export function connectFailure(url: string, error: unknown): EtcdError {
  if (error instanceof EtcdError) return error;
  const { code, message: whole, reason } = error as CodedError;
  const message = String(code).startsWith("ERR_SSL_") && typeof reason === "string" ? `TLS failed: ${reason}` : whole;
  const text = { url, reason: typeof message === "string" && message !== "" ? message : String(code ?? error) };
  return notSent(kindOf(typeof code === "string" ? code : ""), text, error);
}

/** A failure after which it is certain that no request was sent. */
export const notSent = (kind: EtcdError["kind"], message: string | EtcdMessage, cause?: unknown): EtcdError =>
  new EtcdError(kind, message, undefined, cause, false);

/** The cause of an EtcdError that has none from Node. */
export const coded = (code: string): Error => Object.assign(new Error(code), { code });

/** For a connection that closed without an error before the server responded. */
export const closedEarly = (): Error => Object.assign(new Error("the connection was closed"), { code: "ECONNRESET" });

/**
 * etcd compares a client's certificate with its CRL after the handshake, and closes without an alert.
 * @param error of a connection that had completed a handshake with a client certificate
 */
export function afterHandshake(error: unknown): unknown {
  const { code } = error as CodedError;
  if (code !== "ECONNRESET" && code !== "EPIPE") return error;
  return Object.assign(new Error("the connection was closed after the TLS handshake"), {
    code,
    isAfterHandshake: true,
  });
}

function kindOf(code: string): EtcdError["kind"] {
  if (code === "ECONNREFUSED") return "refused";
  if (code in constants.errno || nameLookup.has(code) || code.startsWith("ERR_HTTP2") || code === "")
    return "unreachable";
  // Codes that are not from the system, the resolver or HTTP/2 are from TLS: ERR_SSL_…, ERR_TLS_…, and the names of
  // X.509 verification errors such as CERT_HAS_EXPIRED.
  return "tls";
}

/** A connection that broke after requests were sent on it. */
export function lostConnection(url: string, error: unknown): EtcdError {
  const message = error instanceof Error && error.message !== "" ? `: ${error.message}` : "";
  return new EtcdError("unreachable", { url, reason: `the connection was lost${message}` }, undefined, error);
}

/** A call without a response in time. @param milliseconds the deadline that the caller set */
export function deadlineError({ url }: Address, milliseconds: number, sent: boolean): EtcdError {
  const message = { url, reason: `no answer within ${Math.round(milliseconds)} ms` };
  return new EtcdError("deadline", message, undefined, undefined, sent);
}
