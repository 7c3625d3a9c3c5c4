/** Reads from the logs of throw-away etcds whether they have connected to each other. Pure. */
import type { PeerTrial } from "./member-tls.ts";

export interface PeerLog {
  /** The member whose certificates it has. */
  readonly member: string;
  readonly version: string;
  readonly isNew: boolean;
  readonly text: string;
  readonly hasEnded: boolean;
}

type Line = Readonly<Record<string, unknown>>;

interface Peer extends PeerLog {
  readonly id: unknown;
  readonly lines: readonly Line[];
}

/** Any other error, such as a refused connection, says nothing about certificates. */
const ofTls = /\b(tls|x509|crypto\/\w+): |cipher|TLS version|client certificate authentication failed/i;

/** @returns undefined while it is too early to say */
export function outcomeIn(logs: readonly PeerLog[]): PeerTrial | undefined {
  const peers = logs.map(peerOf);
  const ended = peers.find(({ isNew, hasEnded }) => isNew && hasEnded);
  if (ended !== undefined) return outcomeOfEnd(ended);
  // The old program is not the members' own, so its exit says nothing about them.
  const running = peers.filter(({ hasEnded }) => !hasEnded);
  const missing = running.flatMap((from) =>
    running
      .filter((to) => to.member !== from.member && (from.isNew || to.isNew) && !hasConnected(from, to))
      .map((to) => rejectionOf(from, to)),
  );
  if (missing.length > 0) return missing.find((rejection) => rejection !== undefined);
  const tried = running.length === peers.length ? peers : peers.filter(({ isNew }) => isNew);
  return { kind: "connected", versions: [...new Set(tried.map(({ version }) => version))] };
}

function peerOf(log: PeerLog): Peer {
  const lines = log.text.split("\n").flatMap((line): Line[] => {
    try {
      return line.startsWith("{") ? [JSON.parse(line) as Line] : [];
    } catch {
      return []; // etcd is still writing it.
    }
  });
  return { ...log, lines, id: lines.find((line) => "local-member-id" in line)?.["local-member-id"] };
}

const lastError = (lines: readonly Line[]): string | undefined =>
  lines.map(({ error }) => error).findLast((error): error is string => typeof error === "string" && ofTls.test(error));

function outcomeOfEnd({ member, version, lines, text }: Peer): PeerTrial {
  const error = lastError(lines);
  if (error === undefined)
    return {
      kind: "undecided",
      reason: `etcd ${version} has exited: ${text.trim().split("\n").at(-1)?.slice(0, 200)}`,
    };
  return { kind: "rejected", members: [member], reason: `etcd ${version} does not start with its peer TLS: ${error}` };
}

const linesAbout = ({ lines }: Peer, { id }: Peer): Line[] =>
  lines.filter((line) => id !== undefined && line["remote-peer-id"] === id);

/** A cluster limps on while only one of two members can dial the other, so each direction is looked at. */
const hasConnected = (from: Peer, to: Peer): boolean =>
  linesAbout(from, to).some(
    (line) => "stream-reader-type" in line && line["msg"] === "established TCP streaming connection with remote peer",
  );

function rejectionOf(from: Peer, to: Peer): PeerTrial | undefined {
  const error = lastError(linesAbout(from, to));
  if (error === undefined) return undefined;
  // The side that has sent the alert knows why.
  const ofListener = to.lines.filter(
    (line) => "remote-addr" in line && !String(line["error"]).includes("remote error"),
  );
  const why = (error.includes("remote error") ? lastError(ofListener) : undefined) ?? error;
  const reason = `${from.member} on etcd ${from.version} cannot connect to ${to.member} on ${to.version}: ${why}`;
  return { kind: "rejected", members: [from.member, to.member], reason };
}
