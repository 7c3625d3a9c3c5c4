/** Separates a program's line from what a journal, a container runtime or a log viewer has put around it. */
import { jsonIn } from "../../../../../base/files/json.ts";
import { epochStamp, stampOf, type Stamp } from "./times.ts";

export interface Envelope {
  /** What the program wrote. */
  readonly body: string;
  /** The host, pod or container; "" when the line names none. */
  readonly origin: string;
  /** What has put the prefix there, as in `Origin.wrappers`, and the names in it. */
  readonly wrapper?: string | undefined;
  readonly pod?: string | undefined;
  readonly container?: string | undefined;
  /** A prefix of an unknown kind, from which `origin` was taken. */
  readonly prefix?: string | undefined;
  readonly program?: string | undefined;
  readonly pid?: string | undefined;
  readonly stamp?: Stamp | undefined;
  /** Syslog's time, which has neither a year nor a zone. */
  readonly yearless?: string | undefined;
  /** The level that the journal or a collector has recorded. */
  readonly level?: string | undefined;
  /** "stdout" or "stderr", where a runtime splits long lines. */
  readonly stream?: string | undefined;
  /** The next line of the same stream continues this one. */
  readonly isPartial?: boolean | undefined;
  /** The journal has left out the message. */
  readonly isLost?: boolean | undefined;
}

const isoTime = String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?:Z|[+-]\d\d:?\d\d)`;
/** short-unix, short-full and short-monotonic. */
const otherTime = String.raw`\d{10}\.\d{6}|[A-Z][a-z]{2} \d{4}-\d\d-\d\d \d\d:\d\d:\d\d [\w+-]{1,6}|\[ *\d{1,10}\.\d{6}\]`;
/** In the language of the host. */
const month = String.raw`(?:\p{L}{3,5}\.?|\d{1,2}[月월])`;
/** People replace the name of a host by such as <node>. */
const sender = String.raw`([\w.:*<>-]{1,255}) ([\w.@()/-]{1,255})(?:\[(\d{1,10})\])?:(?: |$)`;

const kubectlPrefix = /^\[pod\/(\w[\w.-]{0,252})\/(\w[\w.-]{0,62})\] /;
const composePrefix = /^(?:\d\d:\d\d:\d\d +)?(\w[\w.@-]{1,254}) +\|(?: |$)/;
/** The times of Rancher's and Grafana's pages. */
const viewerPrefix = /^(?:[A-Z][a-z]{2}, [A-Z][a-z]{2} \d+ \d{4} [\d:]+ [ap]m \| ?|\d{4}-\d\d-\d\d [\d:.]{8,12}\t)/;
const timePrefix = new RegExp(`^(${isoTime})(?: (stdout|stderr) ([PF]))?(?: |$)`);
const syslogPrefix = new RegExp(String.raw`^(${month} {1,2}\d{1,2} \d\d:\d\d:\d\d(?:\.\d{1,9})?) ${sender}`, "u");
const journalPrefix = new RegExp(String.raw`^(${isoTime}|${otherTime}) ${sender}`);

/** What is left of a time in any format, up to its seconds and its zone. */
const restOfTime = String.raw`[\p{L}\d .,:/-]{0,30}?:\d\d(?:[.,]\d{1,9})?(?:Z| ?[+-]\d\d:?\d\d)?`;
/** Without the whole prefix, only the name of a program tells it from a message such as "Trace[7]: ". */
const knownProgram = String.raw`etcd[\w.-]{0,40}|\(etcd\)|systemd|kernel|k3s|rke2|k0s|kubelet|kube-apiserver|patroni|bash|sh|docker`;
const partialPrefix = new RegExp(
  String.raw`^(?:(${restOfTime}) +)?(?:([\w.*<>-]{1,255}) +)?(${knownProgram})(?:\[(\d{1,10})\])?: `,
  "u",
);
/** The errors of clients have words such as "connect" before "etcd: ". */
const likeHost = /^(?!k[03]s$|rke2$).*(?:[\d.<*-]|host|master|node)/;

/** By syslog's priority. */
const levels = ["fatal", "fatal", "fatal", "error", "warn", "info", "info", "debug"];

const levelsByName = new Map(Object.entries({ INFO: "info", WARN: "warn", ERR: "error" }));

export function unwrap(line: string): Envelope {
  if (line.startsWith('{"level"')) return { body: line, origin: "" };
  if (line.startsWith("{")) return fromRecord(line) ?? { body: line, origin: "" };
  return fromJournal(line) ?? fromPartOfJournal(line) ?? fromContainer(line);
}

/** Docker's json-file, `journalctl -o json`, and the exports of log collectors. */
function fromRecord(line: string): Envelope | undefined {
  if (!/"(?:log|__REALTIME_TIMESTAMP|message|line|textPayload)":/.test(line)) return undefined;
  const record = jsonIn(line) as Readonly<Record<string, unknown>> | undefined;
  if (record === undefined) return undefined;
  const text = (name: string): string | undefined => (typeof record[name] === "string" ? record[name] : undefined);
  const log = text("log");
  if (log !== undefined) {
    const body = log.replace(/\r?\n$/, "");
    const stamp = stampOf(text("time") ?? "");
    // A collector has taken the level and the package out of a line of 3.4.
    const level = /^(?:embed|etcdmain|etcdserver|rafthttp|mvcc|wal)\b/.test(text("source") ?? "") && text("severity");
    if (typeof level === "string")
      return { body, origin: "", stamp, program: "etcd", level: levelsByName.get(level) ?? "" };
    if (!line.startsWith('{"log":') || stamp === undefined) return { body, origin: "", stamp };
    return { body, origin: "", wrapper: "docker", stamp, stream: text("stream"), isPartial: body === log };
  }
  if (record["__REALTIME_TIMESTAMP"] === undefined) {
    const inner = record["msg"] === undefined ? (text("message") ?? text("line") ?? text("textPayload")) : undefined;
    return inner === undefined ? undefined : { body: inner, origin: "" };
  }
  const body = journalMessage(record["MESSAGE"]);
  if (body === undefined) return { body: "", origin: "", isLost: true };
  return {
    body,
    origin: (text("CONTAINER_NAME") ?? text("_HOSTNAME") ?? "").slice(0, 255),
    wrapper: text("CONTAINER_NAME") === undefined ? "systemd" : "docker",
    container: /^\w[\w.-]{0,254}$/.exec(text("CONTAINER_NAME") ?? "")?.[0],
    program: (text("SYSLOG_IDENTIFIER") ?? text("_COMM"))?.slice(0, 255),
    pid: text("_PID")?.slice(0, 10),
    stamp: epochStamp(Number(text("__REALTIME_TIMESTAMP")) / 1000),
    // What a service prints has the unit's priority, whatever it says.
    level: text("_TRANSPORT") === "journal" ? levels[Number(text("PRIORITY"))] : undefined,
    isPartial: text("CONTAINER_PARTIAL_MESSAGE") === "true",
  };
}

/** journalctl gives a message with unprintable characters as an array of bytes, and a long one as null. */
function journalMessage(message: unknown): string | undefined {
  if (typeof message === "string") return message;
  const isBytes = Array.isArray(message) && message.every((byte) => typeof byte === "number");
  return isBytes ? new TextDecoder().decode(Uint8Array.from(message)) : undefined;
}

function fromJournal(line: string): Envelope | undefined {
  const syslog = syslogPrefix.exec(line);
  const found = syslog ?? journalPrefix.exec(line);
  if (found === null) return undefined;
  const [prefix, time = "", origin = "", name, pid] = found;
  // A unit's SyslogIdentifier, or the editor of a report, may give the name a capital.
  const program = name?.replace(/^etcd/i, "etcd");
  const body = line.slice(prefix.length);
  if (syslog !== null) return { body, origin, wrapper: "systemd", program, pid, yearless: time };
  // With kubectl's time before it, "fatal error: " looks like a host and a program.
  if (pid === undefined && program !== "kernel" && /Z$|\.\d{7}/.test(time)) return undefined;
  return { body, origin, wrapper: "systemd", program, pid, stamp: journalStamp(time) };
}

/** People cut off the time or a part of it, or take out the name of their host. */
function fromPartOfJournal(line: string): Envelope | undefined {
  const found = partialPrefix.exec(line);
  if (found === null) return undefined;
  const [prefix, time = "", origin = "", program = "", pid] = found;
  const isSender =
    origin !== "" && (time !== "" || likeHost.test(origin)) && ["etcd", "systemd", "kernel"].includes(program);
  if (pid === undefined && !isSender) return undefined;
  const yearless = /^[A-Z][a-z]{2} +\d+ \d\d:\d\d:\d\d/.exec(time)?.[0];
  const stamp = /^\d{4}/.test(time) ? stampOf(time) : undefined;
  return { body: line.slice(prefix.length), origin, wrapper: "systemd", program, pid, stamp, yearless };
}

/** The names of zones other than UTC are ambiguous. */
function journalStamp(time: string): Stamp | undefined {
  if (time.endsWith(" UTC")) return stampOf(`${time.slice(4, 14)}T${time.slice(15, 23)}Z`);
  if (/^\d{4}-/.test(time)) return stampOf(time.replace(",", "."));
  return epochStamp(Number(time) * 1000);
}

function fromContainer(line: string): Envelope {
  const ofPod = kubectlPrefix.exec(line);
  const [prefix = "", name = "", container = "etcd"] =
    ofPod ?? composePrefix.exec(line) ?? viewerPrefix.exec(line) ?? [];
  const ofCompose = name === "" ? undefined : { wrapper: "compose", container: name };
  const named = ofPod === null ? ofCompose : { wrapper: "kubectl", pod: name, container };
  const origin = container === "etcd" ? name : `${name}/${container}`;
  const rest = line.slice(prefix.length);
  // A viewer puts its time before the collector's record.
  const collected = prefix !== "" && name === "" ? fromRecord(rest) : undefined;
  if (collected !== undefined) return collected;
  const timed = timePrefix.exec(rest);
  if (timed === null) return { body: rest, origin, ...named };
  const [all, time = "", stream, tag] = timed;
  const wrapper = stream === undefined ? undefined : "cri";
  const body = rest.slice(all.length);
  return { body, origin, wrapper, ...named, stamp: stampOf(time), stream, isPartial: tag === "P" };
}
