/** The only parser of etcd's log lines: JSON, zap's console format, the plain text of 3.0 to 3.4, and Bitnami's. */
import { jsonIn } from "../../../../../base/files/json.ts";
import type { LogLine } from "../pattern.ts";
import { fieldsInBrackets } from "./brackets.ts";
import { fieldsOfCutJson } from "./cut-json.ts";
import { unwrap, type Envelope } from "./envelope.ts";
import { epochStamp, stampOf, zoneOffsetMs, type Stamp } from "./times.ts";

export interface ParsedLine extends LogLine {
  /**
   * json, text: by etcd's logger, or by Bitnami's scripts. plain: without a format, as from a panic, a shell or systemd.
   * stack: part of a stack trace. foreign: by the logger of another program, such as k3s, or typed at a prompt. broken:
   * binary, or cut so that nothing is left.
   */
  readonly format: "json" | "text" | "plain" | "stack" | "foreign" | "broken";
  /** false: `at` was read as UTC. */
  readonly hasZone: boolean;
  readonly envelope: Envelope;
}

const noFields: LogLine["fields"] = Object.freeze({});

/** Its time may be cut, or left to the journal. */
const capnslog = /(?:(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{1,9}) +|^[\d:. -]{0,26})([CEWNIDT]) \| (?:[\w./-]{1,80}: )?/;
const raftLog = /^raft(\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d) (?:(DEBUG|INFO|WARN|ERROR|FATAL): )?/;
const consoleLog =
  /^(\d{4}-[\d:.TZ+-]{15,35})\s+([a-zA-Z]{4,6})\s+(?:[\w.-]{1,40}\s+)?(\S{1,200}\.go:\d+)\s+(.*?)(?:\t|\s+(?=\{")|$)/;
export const bitnamiLog = /(?:^|\betcd )\s?\d\d:\d\d:\d\d\.\d\d (?:(INFO|WARN|ERROR|DEBUG) +==> ?)?/;
const klog = /^([IWEF])\d{4} \d\d:\d\d:\d\d\.\d+ +(?:\d+ \S+\] )?/;
const logrus = /^(?:time="[^"]{1,40}" )?level=(\w{1,10}) |^(INFO|WARN|ERRO|FATA)\[[^\]]{1,40}\] /;
/** gRPC's logger, Python's, nginx's and Milvus's. */
const otherLog =
  /^(?:(?:INFO|WARNING|ERROR): \d{4}\/|\d{4}-\d\d-\d\d [\d:]{8}[,.]\d{3} (?:- )?\[?[A-Z]{4,8}\b|\d{4}\/[\d/]{5} [\d:]{8} \[\w+\]|\[\d{4}\/\d\d\/\d\d )/;
export const prompt = /^(?:\[?[\w.-]{1,40}@[\w.-]{1,80}[^#$"]{0,80}[#$] ?|[$#%❯➜] +|PS [^>]{1,80}> )/;
/** The name of a package, or the start of a message that only a member logs. */
const packageStart =
  /^(?:(?:etcdmain|rafthttp|embed): |(?:etcdserver: )?(?=health check for peer |failed to reach the peerURL|cannot get the version of member |failed to dial [\da-f]{12,16} on |publish error: |rejected connection from "))/;
const indentedJson = /^\s{0,20}"[^"]{1,80}" ?: |^\}$/;
const stackLine =
  /^(?:\s|$|goroutine \d+ |created by |runtime stack:|PC=0x|[a-z]\w{1,5} +0x[\da-f]+$|\S+\.(?:go|s):\d+(?: \+0x| fp=|$)|[\w./%@-]+(?:\.\(\*?[\w.[\]]+\)[\w.-]*)?(?:\[\.\.\.\][\w.]*)?\([^()]*\)$|[\w.-]+\/[\w./%@-]+\.[\w.()*]+$)/;
// oxlint-disable-next-line no-control-regex -- control characters are what is looked for
const binary = /[\0-\x08\r-\x1a\x1c-\x1f]|\ufffd[^\ufffd]{0,8}\ufffd/;
/** A web page shows the escape character as a sign, or drops it. */
// oxlint-disable-next-line no-control-regex -- control characters are what is looked for
const colour = /\x1b\[[\d;]{0,20}[A-Za-z]|(?:\ufffd|␛|\^\[)?\[\d{1,2}(?:;\d{1,3}){0,4}m/g;

export const withoutColours = (text: string): string =>
  text.includes("\x1b") || text.includes("[0m") ? text.replace(colour, "") : text;
const clientCaller = /^clientv3\/|\/(?:retry_interceptor|client|maintenance)\.go:/;

const levels: Readonly<Record<string, string>> = {
  C: "fatal",
  F: "fatal",
  FATA: "fatal",
  E: "error",
  ERRO: "error",
  W: "warn",
  warning: "warn",
  N: "info",
  I: "info",
  D: "debug",
  T: "debug",
};

const levelOf = (word: string): string => (Object.hasOwn(levels, word) ? (levels[word] ?? "") : word.toLowerCase());

/** @param line with or without the prefix of a journal or a container runtime */
export const parseLine = (line: string): ParsedLine => parseBody(envelopeOf(line));

export function envelopeOf(line: string): Envelope {
  let text = withoutColours(line.endsWith("\r") ? line.slice(0, -1) : line);
  // What is copied from a web page has spaces that do not break.
  if (text.includes("\u00a0")) text = text.replaceAll("\u00a0", " ");
  return unwrap(text);
}

const otherStart = /^(?:$|```|-- |==> |panic: |fatal error: |goroutine \d|Error: |\[signal |\{"\w+":)/;

/** Whether the text cannot be the rest of a line that was wrapped. */
export function beginsLine(text: string): boolean {
  const head = text.slice(0, 400);
  if (head.includes('{"level"') || envelopeOf(head).origin !== "" || unwrap(head).body !== head) return true;
  return [otherStart, capnslog, raftLog, consoleLog, bitnamiLog, klog, logrus, otherLog, prompt].some((start) =>
    start.test(head),
  );
}

/** @param whole the envelope of a line whose parts are joined */
export function parseBody(whole: Envelope): ParsedLine {
  const trimmed = whole.body.trimEnd();
  const envelope = trimmed.length === whole.body.length ? whole : { ...whole, body: trimmed };
  const { body } = envelope;
  if (body.startsWith('{"')) return jsonLine(envelope, body);
  const inner = withoutK0s(body);
  if (inner !== undefined) return parseBody({ ...envelope, body: inner, program: "etcd" });
  if (envelope.isLost === true || binary.test(body)) return unformatted(envelope, "broken");
  const line =
    bracketedLine(envelope) ??
    foreignLine(envelope) ??
    textLine(envelope) ??
    consoleLine(envelope) ??
    innerJson(envelope);
  if (line !== undefined) return line.format === "text" ? markedIfCut(line) : line;
  if (indentedJson.test(body)) return unformatted(envelope, "broken");
  if (stackLine.test(body.slice(0, 500))) return unformatted(envelope, "stack");
  // Under systemd, 3.3 and 3.4 send the journal only their message.
  if (envelope.program === "etcd" && envelope.level !== undefined)
    return lineOf(envelope, "text", undefined, envelope.level, body);
  return markedIfCut(bitnamiLine(envelope) ?? unformatted(envelope, "plain"));
}

/** k0s logs each line of etcd as a message of its own, for a terminal or with fields. */
function withoutK0s(body: string): string | undefined {
  if (!body.startsWith("INFO[") && !body.startsWith("time=")) return undefined;
  const end = body.lastIndexOf(" component=etcd");
  const text = (end < 0 ? body : body.slice(0, end)).replace(logrus, "").trimEnd();
  if (text.length === body.length || text.startsWith("INFO[") || text.startsWith("time=")) return undefined;
  const inner = text.startsWith('msg="')
    ? text
        .slice(5)
        .replace(/"$/, "")
        .replaceAll(/\\(["\\])/g, "$1")
    : text;
  return end >= 0 || inner.startsWith('{"level"') ? inner : undefined;
}

/** journalctl's pager ends a line that it cuts with ">". */
function markedIfCut(line: ParsedLine): ParsedLine {
  const { message, program } = line;
  const isCut = program !== undefined && message.endsWith(">") && !message.includes("<");
  return isCut ? { ...line, message: message.slice(0, -1), isCut } : line;
}

/** A JSON line behind an unknown prefix, escaped in another text, or without its start. */
function innerJson(envelope: Envelope): ParsedLine | undefined {
  const { body } = envelope;
  const start = body.indexOf('{"level"');
  if (start > 0) return jsonLine(behindPrefix(envelope, start), body.slice(start));
  const escaped = body.indexOf(String.raw`{\"level\"`);
  if (escaped >= 0) return jsonLine(envelope, body.slice(escaped).replaceAll(/\\(["\\])/g, "$1"));
  const isEnd = body.endsWith("}") && /":["\d[tf]|"\}$/.test(body);
  return isEnd || /"(?:msg|caller|local-member-id)":"/.test(body) ? cutLine(envelope, body) : undefined;
}

/** A prefix of an unknown kind, as of grep, stern or talosctl, names the origin unless it has a plain number. */
function behindPrefix(envelope: Envelope, length: number): Envelope {
  const prefix = envelope.body.slice(0, length);
  const name = prefix.replace(/(?::\d+)?:? ?$/, "");
  const isAddress = /^\d{1,3}(?:\.\d{1,3}){3}$/.test(name);
  const isName = /^[\w ./@[\]-]{1,200}$/.test(name) && (isAddress || !/(?:^|[ [])[\d.]+(?:$|[ \]])/.test(name));
  return envelope.origin === "" && isName && name.trim() !== "" ? { ...envelope, origin: name, prefix } : envelope;
}

function jsonLine(envelope: Envelope, text: string): ParsedLine {
  const fields = jsonIn(text) as LogLine["fields"] | undefined;
  // What `systemctl status` leaves of a line may still be JSON.
  const isCut = fields === undefined || (fields["msg"] === undefined && /^\{"level".*(?:\.{3}|…)/.test(text));
  return isCut ? cutLine(envelope, text) : recordLine(envelope, fields);
}

function cutLine(envelope: Envelope, text: string): ParsedLine {
  const fields = fieldsOfCutJson(text);
  return fields === undefined ? unformatted(envelope, "broken") : { ...recordLine(envelope, fields), isCut: true };
}

function recordLine(envelope: Envelope, fields: LogLine["fields"]): ParsedLine {
  const { level, ts, msg, logger, caller } = fields;
  if (typeof msg !== "string") return unformatted(envelope, "foreign");
  const stamp = typeof ts === "number" ? epochStamp(ts * 1000) : stampOf(typeof ts === "string" ? ts : "");
  // k3s and the API server log the errors of etcd's client in the same format.
  const isClients =
    logger === "etcd-client" ||
    msg === "retrying of unary invoker failed" ||
    (level !== "info" && typeof caller === "string" && clientCaller.test(caller) && !caller.startsWith("v3rpc/"));
  const word = typeof level === "string" ? level.slice(0, 10) : "";
  return lineOf(envelope, isClients ? "foreign" : "json", stamp, word, msg, fields);
}

function bracketedLine(envelope: Envelope): ParsedLine | undefined {
  const fields = fieldsInBrackets(envelope.body);
  return fields && recordLine(envelope, fields);
}

function foreignLine(envelope: Envelope): ParsedLine | undefined {
  const { body } = envelope;
  const found = klog.exec(body) ?? logrus.exec(body);
  if (found === null) return otherLog.test(body) || prompt.test(body) ? unformatted(envelope, "foreign") : undefined;
  const rest = body.slice(found[0].length);
  const message = rest.replace(/^msg="(.*?)(?<!\\)"/, "$1").replaceAll('\\"', '"');
  return lineOf(envelope, "foreign", undefined, levelOf(found[1] ?? found[2] ?? ""), message);
}

function textLine(envelope: Envelope): ParsedLine | undefined {
  const found = raftLog.exec(envelope.body) ?? capnslog.exec(envelope.body.slice(0, 400));
  if (found === null) return packageLine(envelope);
  const [prefix, time = "", level = "panic"] = found;
  const message = envelope.body.slice(found.index + prefix.length);
  const around = found.index > 0 ? behindPrefix(envelope, found.index) : envelope;
  return lineOf(around, "text", stampOf(time), levelOf(level), message);
}

/** People leave out the time and the level. Clients print the errors of the package etcdserver too. */
function packageLine(envelope: Envelope): ParsedLine | undefined {
  const [prefix] = packageStart.exec(envelope.body) ?? [];
  if (prefix === undefined) return undefined;
  // A program with etcd inside it passes on only the message.
  const own = prefix === "" || prefix === "etcdserver: " ? { ...envelope, program: "etcd" } : envelope;
  return lineOf(own, "text", undefined, "", envelope.body.slice(prefix.length));
}

/** Its scripts end after an error. Their lines have no date. */
function bitnamiLine(envelope: Envelope): ParsedLine | undefined {
  const found = bitnamiLog.exec(envelope.body.slice(0, 400));
  if (found === null) return undefined;
  const [prefix, level = "info"] = found;
  const message = envelope.body.slice(found.index + prefix.length);
  const around = found.index > 0 ? behindPrefix(envelope, found.index) : envelope;
  return lineOf(around, "text", undefined, level === "ERROR" ? "fatal" : levelOf(level), message);
}

function consoleLine(envelope: Envelope): ParsedLine | undefined {
  const found = consoleLog.exec(envelope.body.slice(0, 2000));
  if (found === null) return undefined;
  const [prefix, ts = "", level = "", caller, msg = ""] = found;
  const rest = envelope.body.slice(prefix.length).trimStart();
  const fields = rest.startsWith("{") ? ((jsonIn(rest) as object | undefined) ?? fieldsOfCutJson(rest)) : undefined;
  return recordLine(envelope, { ...fields, ts, level: levelOf(level), caller, msg });
}

const unformatted = (envelope: Envelope, format: ParsedLine["format"]): ParsedLine =>
  lineOf(envelope, format, undefined, "", envelope.body);

function lineOf(
  envelope: Envelope,
  format: ParsedLine["format"],
  own: Stamp | undefined,
  level: string,
  message: string,
  fields = noFields,
): ParsedLine {
  const stamp = own?.hasZone === true ? own : zoned(own, envelope.stamp);
  const { program } = envelope;
  return { at: stamp?.at, level, message, fields, program, format, hasZone: stamp?.hasZone ?? false, envelope };
}

/** A line's own time is the more exact one, and its envelope shows the zone. */
function zoned(own: Stamp | undefined, outer: Stamp | undefined): Stamp | undefined {
  if (own === undefined || outer?.hasZone !== true) return own ?? outer;
  return { at: own.at + zoneOffsetMs(outer.at, own.at), hasZone: true };
}
