/** What every member logs in its life: starts, elections, compactions and defragmentations. */
import { durationMs } from "../lines/times.ts";
import type { LineFacts, LogLine, LogPattern } from "../pattern.ts";
import { fieldOf, isCaughtPanic } from "./reading.ts";
import { topicOf } from "./warnings.ts";

/** The named groups of the expression are the fields. Each `subject` is an event of its own. */
const groups =
  (expression: RegExp, subject?: string) =>
  ({ message }: LogLine): LineFacts | undefined => {
    const found = expression.exec(message)?.groups;
    return found && { fields: { ...found }, subject: subject === undefined ? undefined : found[subject] };
  };

const took = ({ message, fields }: LogLine): number | undefined =>
  durationMs(fields["took"] ?? /\(took (\S+)\)/.exec(message)?.[1]);

/** What Go's runtime prints when it ends a process. */
const crash = /^(?:panic|fatal error|SIG[A-Z]+): /;
const otherGoProgram = /^(?:kubelet|containerd|crio|dockerd)$/;

/** One error often brings on a second, and the first is the one that tells. */
const byTopic = ({ message }: LogLine): LineFacts => ({ subject: topicOf(message) });

/** The texts among the fields of etcd's fatal lines that have no key, value or user. */
const tellingField =
  /(?:^|-)(?:path|dir|type|id|index|term|version|urls|alarm|job|panic)$|^(?:bucket-)?name$|^member-id-/;

/** `details` has the fields that explain it. `isPanic` is set for a panic that has no field `error`. */
function lastWordsIn(line: LogLine): LineFacts {
  const details = Object.entries(line.fields)
    .filter(([name, value]) =>
      typeof value === "number" ? name !== "ts" : typeof value === "string" && tellingField.test(name),
    )
    .map(([name, value]) => `${name}=${String(value)}`);
  const hasPanicked = line.level === "panic" || /^(?:panic|fatal error|SIGSEGV): /.test(line.message);
  const isPanic = hasPanicked && fieldOf(line, "error") === "";
  return {
    ...byTopic(line),
    fields: { ...(details.length > 0 && { details: details.join(", ") }), ...(isPanic && { isPanic: "true" }) },
  };
}

export const lifePatterns: readonly LogPattern[] = [
  // Which line is the first of a process depends on those before it: see digest/start-lines.ts.
  { kind: "start", texts: [], label: "started" },
  { kind: "ready", texts: ["ready to serve client requests"], label: "ready for clients" },
  // An excerpt may have only these neighbours of that line.
  { kind: "published", texts: ["published local member", "published {Name:"], isGeneral: true },
  {
    kind: "stop",
    texts: ["received signal; shutting down", " signal, shutting down"],
    label: "told to stop",
    isGeneral: true,
  },
  {
    kind: "fatal",
    texts: [],
    levels: ["fatal", "panic"],
    label: "exited with an error",
    isGeneral: true,
    read: (line) => (isCaughtPanic(line) ? undefined : lastWordsIn(line)),
  },
  {
    kind: "handler-panic",
    texts: [],
    levels: ["panic"],
    label: "a request has failed with a panic",
    isGeneral: true,
    read: (line) => (isCaughtPanic(line) ? byTopic(line) : undefined),
  },
  {
    kind: "fatal",
    texts: ["panic: ", "fatal error: ", "SIGABRT: ", "SIGBUS: ", "SIGILL: ", "SIGQUIT: ", "SIGSEGV: "],
    isGeneral: true,
    read: (line) =>
      crash.test(line.message) && !otherGoProgram.test(line.program ?? "") ? lastWordsIn(line) : undefined,
  },
  {
    kind: "no-leader",
    texts: ["false; no leader", "error; no leader", " no leader at term ", "etcdserver: no leader"],
    label: "has no leader",
    isGeneral: true,
  },
  { kind: "single-node", texts: [" as single-node; fast-forwarding"] },
  {
    kind: "vote-request",
    texts: ["Vote request to ", "sent vote request to "],
    read: (line) => {
      const facts = groups(/[Vv]ote request to (?<peer>[\da-f]{1,16})/, "peer")(line);
      const logTerm = /\[logterm: (\d+),/.exec(line.message)?.[1];
      return facts === undefined || logTerm === undefined ? facts : { ...facts, fields: { ...facts.fields, logTerm } };
    },
  },
  {
    kind: "campaign",
    texts: ["is starting a new election at term"],
    label: "called an election",
    read: groups(/election at term (?<term>\d+)/, "term"),
  },
  {
    kind: "election",
    texts: [" elected leader ", " changed leader from "],
    label: "has a leader",
    read: groups(/(?:elected leader|changed leader from [\da-f]+ to) (?<leader>[\da-f]+) at term (?<term>\d+)/, "term"),
  },
  {
    kind: "became-leader",
    texts: [" became leader at term "],
    read: groups(/became leader at term (?<term>\d+)/, "term"),
  },
  {
    kind: "leader-lost",
    texts: [" lost leader "],
    label: "has no leader",
    read: groups(/lost leader (?<leader>[\da-f]+) at term (?<term>\d+)/, "term"),
  },
  {
    kind: "stepped-down",
    texts: ["stepped down to follower since quorum is not active"],
    label: "stepped down: no quorum answers",
  },
  {
    kind: "leadership-transfer",
    texts: ["starts to transfer leadership to", "received MsgTimeoutNow from"],
    label: "leadership is transferred",
  },
  {
    kind: "compaction",
    texts: ["finished scheduled compaction"],
    label: "compacted",
    read: (line) => {
      const revision = line.fields["compact-revision"] ?? /compaction at (\d+)/.exec(line.message)?.[1];
      const isKnown = typeof revision === "number" || typeof revision === "string";
      return { tookMs: took(line), fields: isKnown ? { revision: String(revision) } : undefined };
    },
  },
  { kind: "defragmentation-start", texts: ["starting defragment", "starting to defragment the storage backend"] },
  {
    kind: "defragmentation",
    texts: ["finished defragmenting", "defragmented"],
    label: "defragmented",
    isGeneral: true,
    read: (line) =>
      /^(?:finished defragmenting|defragmented$)/.test(line.message) ? { tookMs: took(line) } : undefined,
  },
];
