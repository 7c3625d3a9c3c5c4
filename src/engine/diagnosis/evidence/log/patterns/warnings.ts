/** Every warning and error is kept, so that none is overlooked, except for those of healthy members. */
import type { LogLine } from "../pattern.ts";
import { textOf } from "./peer-failure.ts";

/** Parts of a message, or of its error. */
export const harmlessTexts: readonly string[] = [
  // Remarks on the settings.
  "simple token is not cryptographically signed",
  "Running http and grpc server on single port",
  "deprecated",
  "Deprecated",
  "unrecognized environment variable",
  "isn't recommended to use default name",
  "'data-dir' was empty; using default",
  "no data-dir provided, using default",
  "check file permission",
  "found invalid file",
  "ignored file ",
  "unexpected non-snap file",
  "unexpected non snapshot file",
  "ignoring key and cert files",
  "ignoring client cert auth",
  "The scheme of ",
  "auto TLS since certs given",
  "exceeds the maximum value",
  "exceeds maximum recommended",
  "exceeded recommended request limit",
  "forgot to set Type=notify",
  "failed to notify systemd",
  "failed to register grpc metrics",
  "file descriptor usage",
  "cannot detect storage schema version",
  "ALLOW_NONE_AUTHENTICATION=yes",
  // The end of a fault.
  "alarm disarmed",
  // A rolling upgrade.
  "leader found higher-versioned member",
  "has a higher version",
  "is not up-to-date",
  // Connections come and go. A peer that stays away shows in failed dials.
  "closed TCP streaming connection",
  "closed an existing TCP streaming connection",
  "lost TCP streaming connection",
  "lost the TCP streaming connection",
  "gRPC stream",
  "grpc: Server.processUnaryRPC failed to write status",
  "use of closed network connection",
  "http: Server closed",
  "mux: server closed",
  "grpc server due to error",
  // Answers to clients that ask for what is not there.
  "lease not found",
  "oken is expired",
  "required revision has been compacted",
  "already exists",
  "because current member isn't a leader",
  // The line before it has the same panic, for its own judge.
  "http: panic serving ",
  // The judges of slowness count these.
  "apply request took too long",
  ") to execute",
  "apply entries took too long",
  "avoid queries with large range",
  "request stats",
  "waiting for ReadIndex response took too long",
  "ignored out-of-date read index response",
  "slow fdatasync",
  "sync duration of",
  "failed to send out heartbeat on time",
  "server is likely overloaded",
];

const harmlessText = new RegExp(harmlessTexts.map(RegExp.escape).join("|"));

/** How the line about a slow request begins, of which the end is often cut. */
const slowRequest = /^(?:read-only range request |request "header:)/;

/** Under systemd, the lines of 3.0 to 3.4 have no level, and a cut line may have lost it. */
const troubled =
  /\b(?:fail(?:ed|ure)|error|cannot|could not|couldn't|unable|timed out|refused|rejected|mismatch|dropped|invalid|exceeded)\b/i;

/** @returns the kind of event for a line that tells of trouble */
export function troubleIn({ level, message, fields }: LogLine): "warning" | "error" | undefined {
  if (level !== "warn" && level !== "error" && level !== "dpanic" && level !== "") return undefined;
  const text = `${message.slice(0, 2000)} ${message.slice(2000).slice(-200)}`;
  const error = textOf(fields["error"]).slice(0, 1000);
  if (harmlessText.test(message.length > 2000 ? text : message) || harmlessText.test(error)) return undefined;
  if (slowRequest.test(message)) return undefined;
  if (level === "") return error !== "" || troubled.test(text) ? "warning" : undefined;
  return level === "warn" ? "warning" : "error";
}

/** Lines that differ only in numbers and IDs say the same. */
export const topicOf = (text: string): string => text.slice(0, 160).replaceAll(/[\da-f]*\d[\da-f.]*/g, "#");

export function peerIn({ message, fields }: LogLine): string {
  const named = textOf(fields["remote-peer-id"] ?? fields["peer-id"] ?? fields["remote-member-id"] ?? fields["to"]);
  const id =
    named || (/\b(?:peer|member|dial|to|write|read) ([\da-f]{12,16})\b/.exec(message.slice(0, 300))?.[1] ?? "");
  return id.slice(0, 16);
}

/** Warnings that name their cause. Each kind has a judge, for when they go on. */
export const namedWarnings: Readonly<Record<string, readonly string[]>> = {
  "too-many-files": [
    "too many open files",
    "of file descriptors are used",
    "of the file descriptor limit is used",
    "of etcd process is too low",
  ],
  "member-lists-differ": [
    "failed to find remote peer in cluster",
    "failed to find member ",
    "failed to find local node",
    "ignored streaming request; ID mismatch",
    "streaming request ignored (ID mismatch",
    "rejected Raft message to mismatch member",
  ],
  "removed-member-calls": ["from removed member", "because it was removed", "since it was removed"],
  "storage-version-unknown": ["missing confstate information"],
  "revision-compacted": ["required revision has been compacted"],
  "request-too-large": ["request is too large", "message larger than max"],
};
