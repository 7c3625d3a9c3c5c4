/** Reads failed connections from a line of etcd's log: JSON, and the plain text of 3.4. */
import type { LogLine } from "../pattern.ts";

/** This member has rejected a connection, or the other side has ended the handshake. */
export interface Rejection {
  readonly kind: "rejected";
  readonly error: string;
  /** Older versions do not say at which port. */
  readonly port: "peer" | "client" | "unknown";
  /** IP address from which the connection came. */
  readonly source: string;
  /** Names in the other side's certificate. etcd logs them only when the handshake itself succeeded. */
  readonly names: readonly string[];
}

/** This member could not connect to a peer. */
export interface FailedDial {
  readonly kind: "dial";
  readonly error: string;
  readonly peerId: string;
}

export type PeerFailure = Rejection | FailedDial;

export type Reason =
  | "remote"
  | "proxy"
  | "not-yet-valid"
  | "expired"
  | "authority"
  | "unnamed"
  | "key-usage"
  | "allowed-name"
  | "revoked"
  | "no-certificate"
  | "plaintext"
  | "unresolved"
  | "undelivered"
  | "refused"
  | "closed";

/** The texts of Go's libraries. The first that matches decides. */
export const errorsOf: Readonly<Record<Reason, RegExp>> = {
  remote: /remote error: tls: /,
  proxy:
    /proxyconnect|Proxy Authentication Required|Forbidden|Bad Gateway|(?:^|: )(?:Service Unavailable|Gateway Time-?out)/,
  "not-yet-valid": /x509: certificate has expired or is not yet valid: .* is before /,
  expired: /x509: certificate has exp/,
  authority: /x509: certificate signed by unknown authority/,
  unnamed: /x509: (certificate is valid for .*, not |cannot validate certificate for )|does not match any of DNSNames/,
  "key-usage": /incompatible key usage/,
  "allowed-name": /client certificate authentication failed/,
  revoked: /certificate serial [0-9a-f]+ revoked/,
  "no-certificate": /client didn't provide a certificate/,
  plaintext:
    /first record does not look like a TLS handshake|oversized record received|HTTP response to HTTPS client|malformed HTTP response/,
  unresolved: /\blookup \S+( on \S+)?: |no such host/,
  // Errors of the TCP connection itself. A timeout after that only shows a member that hangs.
  undelivered:
    /(?<!proxyconnect tcp: )dial tcp .{1,300}?: (connect: |getsockopt: )?(i\/o timeout|no route to host|network is unreach|invalid argument)/,
  refused: /dial tcp .{1,300}?: (connect: |getsockopt: )?connection refused|actively refused it/,
  closed: /\bEOF\b|connection reset by peer|broken pipe/,
};

export const reasonOf = (error: string): Reason | undefined =>
  (Object.keys(errorsOf) as Reason[]).find((reason) => errorsOf[reason].test(error));

export function peerFailureIn({ message, fields }: LogLine): PeerFailure | undefined {
  const error = textOf(fields["error"]);
  if (error === "") return textFailure(message);
  const [isRejection, port] = /^rejected connection(?: on (peer|client) endpoint)?$/.exec(message) ?? [];
  if (isRejection !== undefined) {
    const names = [fields["ip-addresses"], fields["dns-names"]].flat().map(textOf);
    return {
      kind: "rejected",
      error,
      port: port === "peer" || port === "client" ? port : "unknown",
      source: hostOf(textOf(fields["remote-addr"])),
      names: names.filter((name) => name !== ""),
    };
  }
  const peerId = textOf(fields["remote-peer-id"] ?? fields["peer-id"] ?? fields["remote-member-id"]);
  return peerId === "" ? undefined : { kind: "dial", error, peerId };
}

export const textOf = (value: unknown): string => (typeof value === "string" ? value : "");

function textFailure(message: string): PeerFailure | undefined {
  const rejected = /^rejected connection from "([^"]+)" \(error "(.*?)(?:", ServerName "[^"]*"(.*)\)|"\))?$/.exec(
    message,
  );
  if (rejected !== null) {
    const [, remote = "", error = "", lists = ""] = rejected;
    const names = [...lists.matchAll(/"([^"]+)"/g)].map(([, name = ""]) => name);
    return { kind: "rejected", error: error.replaceAll('\\"', '"'), port: "unknown", source: hostOf(remote), names };
  }
  // 3.2 has only the error.
  const [, remote, refusal] = /^rejected connection from "([^"]+)" \((.*?)\)?$/.exec(message) ?? [];
  if (remote !== undefined && refusal !== undefined)
    return { kind: "rejected", error: refusal, port: "unknown", source: hostOf(remote), names: [] };
  const [, peerId, error] =
    /^health check for peer ([0-9a-f]+) could not connect: (.*)$/.exec(message) ??
    /^failed to dial ([0-9a-f]+) on [^(]*\((.*)\)$/.exec(message) ??
    /^(?:cannot get the version|failed to reach the peerURL\S+) of member ([0-9a-f]+) \((.*?)\)?$/.exec(message) ??
    /^failed to write ([0-9a-f]+) on pipeline \((.*)\)$/.exec(message) ??
    [];
  return peerId === undefined || error === undefined ? undefined : { kind: "dial", error, peerId };
}

const hostOf = (address: string): string => address.replace(/:\d+$/, "").replace(/^\[(.*)\]$/, "$1");
