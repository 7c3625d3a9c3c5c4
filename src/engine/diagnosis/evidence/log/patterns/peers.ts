import type { LineFacts, LogLine, LogPattern } from "../pattern.ts";
import { peerFailureIn, reasonOf, textOf } from "./peer-failure.ts";

function failedDial(line: LogLine): LineFacts | undefined {
  const failure = peerFailureIn(line);
  // A stream that breaks is no dial: every restart of a peer ends one.
  if (failure?.kind !== "dial" || /^failed to (read|write|heartbeat) /.test(failure.error)) return undefined;
  const { peerId: peer, error } = failure;
  const reason = reasonOf(error) ?? "other";
  return { subject: `${peer} ${reason}`, fields: { peer, reason, error } };
}

function rejection(line: LogLine): LineFacts | undefined {
  const failure = peerFailureIn(line);
  if (failure?.kind !== "rejected") return undefined;
  const { port, source, error } = failure;
  const reason = reasonOf(error) ?? "other";
  return {
    subject: `${port} ${source} ${reason}`,
    fields: { port, source, reason, error, names: failure.names.join(" ") },
  };
}

/** @param text finds the peer's ID in plain text, and its URL where the line has one */
const aboutPeer =
  (text: RegExp) =>
  ({ message, fields }: LogLine): LineFacts | undefined => {
    const [, id, textUrl = ""] = text.exec(message) ?? [];
    const peer = id ?? textOf(fields["peer-id"] ?? fields["remote-peer-id"] ?? fields["removed-remote-peer-id"]);
    const url = textOf([fields["remote-peer-urls"]].flat()[0]) || textUrl;
    return peer === "" ? undefined : { subject: peer, fields: { peer, url } };
  };

export const peersPatterns: readonly LogPattern[] = [
  {
    kind: "dial-failed",
    texts: [
      "prober detected unhealthy status",
      "peer became inactive",
      "failed to get version",
      "health check for peer",
      "failed to reach the peer",
      "failed to dial",
      " on pipeline (",
      "cannot get the version of member",
    ],
    label: "cannot connect to a peer",
    read: failedDial,
  },
  {
    // gRPC's own line, for the connection of etcd's HTTP gateway to its own client port.
    kind: "self-dial-failed",
    texts: ["addrConn.createTransport failed to connect"],
    isGeneral: true,
    isOfOthers: true,
    read: ({ message }) => {
      const [error] =
        /remote error: tls: (?:expired|bad) certificate|x509: certificate has expired(?!.* is before )/.exec(message) ??
        [];
      return error === undefined ? undefined : { subject: error, fields: { error } };
    },
  },
  { kind: "rejected", texts: ["rejected connection"], label: "rejected connection", read: rejection },
  {
    kind: "join-dial-failed",
    texts: ["failed to get cluster response", "could not get cluster response from"],
    read: ({ message, fields }) => {
      const error = textOf(fields["error"]) || message.replace(/^could not get cluster response from \S+ /, "");
      return { fields: { error, reason: reasonOf(error) ?? "other" } };
    },
  },
  {
    kind: "peer-backlog",
    texts: ["buffer is full"],
    isGeneral: true,
    read: ({ fields }) =>
      fields["remote-peer-active"] === false ? { fields: { inactive: textOf(fields["remote-peer-id"]) } } : {},
  },
  {
    kind: "snapshot-refused",
    texts: ["unexpected http status Internal Server Error while posting to"],
    read: ({ message, fields }) => {
      const host = /\/\/([\w.:[\]-]{1,260})\/raft\/snapshot/.exec(`${message} ${textOf(fields["error"])}`)?.[1];
      return host === undefined ? undefined : { subject: host, fields: { host } };
    },
  },
  { kind: "stream-lost", texts: ["lost TCP streaming connection", "lost the TCP streaming connection"] },
  { kind: "peer-active", texts: ["became active"], read: aboutPeer(/^peer ([0-9a-f]+) became active/) },
  {
    kind: "peer-inactive",
    texts: ["became inactive"],
    label: "lost the connection to a peer",
    read: aboutPeer(/^peer ([0-9a-f]+) became inactive/),
  },
  {
    kind: "peer-added",
    texts: ["added remote peer", "added member "],
    read: aboutPeer(/^added member ([0-9a-f]+) \[([^\s\]]+)/),
  },
  {
    kind: "learner-added",
    texts: ["added member"],
    read: ({ fields }) =>
      fields["added-peer-is-learner"] === true ? { fields: { peer: textOf(fields["added-peer-id"]) } } : undefined,
  },
  {
    kind: "peer-removed",
    texts: ["removed remote peer", "removed member "],
    read: aboutPeer(/^removed member ([0-9a-f]+) /),
  },
];
