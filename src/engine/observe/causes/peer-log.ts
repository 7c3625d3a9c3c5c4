/** Reads failed connections between members from etcd's log: JSON, and the plain text of 3.4. */
import { jsonIn } from "../../../base/files/json.js";

/** This member has rejected a connection, or the other side has ended the handshake. */
export interface Rejection {
  readonly kind: "rejected";
  readonly error: string;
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

/** etcd repeats these lines every few seconds while the fault lasts, so older ones are about a fault that is over. */
const recentMs = 30_000;

interface Line {
  /** Milliseconds since the epoch; NaN when the line has no time. */
  readonly at: number;
  readonly hasZone: boolean;
  readonly failure: PeerFailure | undefined;
}

/** @param now milliseconds since the epoch, by the clock of the log's host @returns the recent failures, oldest first */
export function peerFailuresIn(log: readonly string[], now: number): PeerFailure[] {
  const lines = log.map((line) => jsonLine(line) ?? textLine(line));
  // Plain text has the host's local time without a zone, so it is compared with the log's last line.
  const last = lines.findLast(({ at, hasZone }) => !hasZone && !Number.isNaN(at))?.at ?? Number.NaN;
  return lines.flatMap(({ at, hasZone, failure }) =>
    failure !== undefined && (hasZone ? now : last) - at <= recentMs ? [failure] : [],
  );
}

function jsonLine(line: string): Line | undefined {
  // Container runtimes put a prefix before the JSON.
  const start = line.indexOf('{"level"');
  const parsed = start < 0 ? undefined : jsonIn(line.slice(start));
  if (typeof parsed !== "object" || parsed === null) return undefined;
  const fields = new Map<string, unknown>(Object.entries(parsed));
  return { at: Date.parse(textOf(fields.get("ts"))), hasZone: true, failure: jsonFailure(fields) };
}

const textOf = (value: unknown): string => (typeof value === "string" ? value : "");

function jsonFailure(fields: ReadonlyMap<string, unknown>): PeerFailure | undefined {
  const error = textOf(fields.get("error"));
  if (error === "") return undefined;
  // Older versions do not say at which endpoint.
  if (/^rejected connection( on peer endpoint)?$/.test(textOf(fields.get("msg")))) {
    const names = [fields.get("ip-addresses"), fields.get("dns-names")].flat().map(textOf);
    const source = hostOf(textOf(fields.get("remote-addr")));
    return { kind: "rejected", error, source, names: names.filter((name) => name !== "") };
  }
  const peerId = textOf(fields.get("remote-peer-id") ?? fields.get("peer-id") ?? fields.get("remote-member-id"));
  return peerId === "" ? undefined : { kind: "dial", error, peerId };
}

function textLine(line: string): Line {
  const [, day, time] = /(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d)\.\d+ [A-Z] \| /.exec(line) ?? [];
  return { at: Date.parse(`${day}T${time}Z`), hasZone: false, failure: textFailure(line) };
}

function textFailure(line: string): PeerFailure | undefined {
  const rejected = /\| embed: rejected connection from "([^"]+)" \(error "(.*)", ServerName "[^"]*"(.*)\)$/.exec(line);
  if (rejected !== null) {
    const [, remote = "", error = "", lists = ""] = rejected;
    const names = [...lists.matchAll(/"([^"]+)"/g)].map(([, name = ""]) => name);
    return { kind: "rejected", error: error.replaceAll('\\"', '"'), source: hostOf(remote), names };
  }
  const [, peerId, error] =
    /\| rafthttp: health check for peer ([0-9a-f]+) could not connect: (.*)$/.exec(line) ??
    /\| rafthttp: failed to dial ([0-9a-f]+) on [^(]*\((.*)\)$/.exec(line) ??
    [];
  return peerId === undefined || error === undefined ? undefined : { kind: "dial", error, peerId };
}

const hostOf = (address: string): string => address.replace(/:\d+$/, "").replace(/^\[(.*)\]$/, "$1");
