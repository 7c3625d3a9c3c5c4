/** Consecutive lines of one member, digested. A member's log is its pieces, one after the other. */
import type { Origin } from "../../../../../platforms/site.ts";
import type { LogEvidence } from "../../log-evidence.ts";
import type { ParsedLine } from "../lines/parse-line.ts";
import { readable, shortened } from "../lines/readable.ts";
import type { LineFacts, LogLine, LogPattern } from "../pattern.ts";
import { textOf } from "../patterns/peer-failure.ts";
import { peerIn, topicOf, troubleIn } from "../patterns/warnings.ts";
import { belongsInTail, isByEtcd, isOnlyEtcds, mentionsEtcd, mentionsServer } from "./authors.ts";
import { completed, patternsFor } from "./matching.ts";
import { learn, phase, type Identity } from "./start-lines.ts";
import { eventOf, settle, Tally, type Counted } from "./tally.ts";
import { joinedOrigins, originInText, originOfDirectory, originOfEnvelope } from "./whereabouts.ts";

const tailLines = 20;
/** A longer line is not held in memory until its text is needed. */
const mostHeld = 2000;
const noFacts: LineFacts = {};

interface TailLine {
  readonly at: number | undefined;
  readonly hasZone: boolean;
  readonly level: string;
  readonly line: LogLine | string;
}

export class Piece {
  identity: Identity = {};
  phase: number = phase.running;
  /** The times of its first and last line, also of those that do not count. */
  begin: number | undefined;
  end: number | undefined;
  from: number | undefined;
  lacksZone = false;
  lines = 0;
  skipped = 0;
  starts = 0;
  /** It has lines of several members. */
  isMixed = false;
  origin: Origin | undefined;
  /** The host, pod or container that its lines name. */
  label: string | undefined;
  /** It tells how things are now. */
  isState = false;
  /** Some line can only be etcd's. */
  hasEtcdLine = false;
  /** Some line is one after which etcd ends. */
  hasEnded = false;
  private mentionsEtcd = false;
  private mentionsServer = false;
  private hasMatch = false;
  private hasEtcdMatch = false;
  /** A member that stops complains of every connection that it closes. */
  private isStopping = false;
  private wrapper: string | undefined;
  private program: string | undefined;
  private readonly tally = new Tally();
  private tail: TailLine[] = [];
  readonly place: string;
  private readonly counts: (at: number, hasZone: boolean) => boolean;

  /** @param place where its lines come from @param counts false for a line that only tells who the member is */
  constructor(place: string, counts: (at: number, hasZone: boolean) => boolean = () => true) {
    this.place = place;
    this.counts = counts;
  }

  /** A process that ends at once leaves only plain text. */
  get isEtcd(): boolean {
    return this.isServer || (this.mentionsEtcd && this.hasMatch);
  }

  /** It is not the log of a client that only speaks of etcd. */
  get isServer(): boolean {
    return this.hasEtcdLine || this.hasEtcdMatch || (this.mentionsServer && this.hasMatch);
  }

  add(line: ParsedLine, isStart: boolean): void {
    const { format, level, at } = line;
    if (!this.hasEtcdLine) this.recognise(line);
    this.locate(line);
    const isOwn = format !== "foreign" || (level === "fatal" && this.isOfK3s(line));
    // A line of text has its value at its end, and a part of a path would be taken for the whole.
    const hasCutValue = line.isCut === true && format !== "json";
    if (format !== "foreign" && format !== "stack" && !hasCutValue) learn(this.identity, line);
    if (isOwn && (level === "fatal" || level === "panic")) this.phase = phase.running;
    if (at !== undefined) {
      this.begin ??= at;
      this.end = Math.max(at, this.end ?? at);
      this.lacksZone ||= !line.hasZone;
      if (!this.counts(at, line.hasZone)) return;
      this.from ??= at;
    }
    this.lines += 1;
    if (isStart) {
      this.starts += 1;
      this.count("start", line, noFacts, "etcd starts");
    }
    this.match(line, isOwn);
    if (belongsInTail(line)) this.remember(line);
  }

  private match(line: ParsedLine, isOwn: boolean): void {
    const whole = line.isCut === true ? completed(line) : line;
    const patterns = patternsFor(whole);
    let counted: string[] | undefined;
    let isEnd = false;
    for (const pattern of patterns) {
      if (counted?.includes(pattern.kind) === true || (!isOwn && pattern.isOfOthers !== true)) continue;
      if (pattern.wrapper !== undefined && this.origin?.wrappers?.includes(pattern.wrapper) !== true) continue;
      if (pattern.isEnd === true && (isEnd || (pattern.isHint === true && this.hasEnded))) continue;
      const facts = pattern.read === undefined ? noFacts : pattern.read(whole);
      if (facts === undefined) continue;
      (counted ??= []).push(pattern.kind);
      isEnd ||= pattern.isEnd === true;
      this.note(pattern, isOwn && line.format === "foreign");
      const isUnsure = pattern.isEnd === true && (pattern.isHint === true || line.isCut === true);
      this.count(pattern.kind, line, isUnsure ? { ...facts, fields: { ...facts.fields, unsure: "true" } } : facts);
    }
    const trouble = isEnd || this.isStopping || !isByEtcd(line) ? undefined : troubleIn(whole);
    if (trouble === undefined) return;
    const peer = peerIn(line);
    const kinds = [...new Set(patterns.map(({ kind }) => kind))].join(" ");
    const subject = `${peer} ${topicOf(line.message)} ${topicOf(textOf(line.fields["error"]))}`;
    this.count(trouble, line, { subject, fields: { peer, kinds } });
  }

  private note({ kind, isEnd, isGeneral, isState }: LogPattern, isFatalOfK3s: boolean): void {
    this.hasMatch = true;
    this.hasEtcdMatch ||= isGeneral !== true || isFatalOfK3s;
    this.hasEnded ||= isEnd === true;
    this.isState ||= isState === true;
    if (kind === "stop" || kind === "ready") this.isStopping = kind === "stop";
  }

  private recognise(line: ParsedLine): void {
    this.hasEtcdLine = isOnlyEtcds(line);
    this.mentionsEtcd ||= mentionsEtcd(line);
    this.mentionsServer ||= mentionsServer(line);
  }

  private locate(line: ParsedLine): void {
    const { wrapper } = line.envelope;
    if (wrapper !== this.wrapper || line.program !== this.program) {
      this.wrapper = wrapper;
      this.program = line.program;
      this.origin = joinedOrigins(this.origin, originOfEnvelope(line));
    }
    if (line.format !== "json" && line.format !== "stack") this.origin = joinedOrigins(this.origin, originInText(line));
  }

  /** etcd runs inside k3s, and ends with it. */
  private isOfK3s({ program, fields }: ParsedLine): boolean {
    if (program !== undefined) return program === "k3s" || program === "rke2";
    const isNamed = this.origin?.wrappers?.some((wrapper) => wrapper === "k3s" || wrapper === "rke2") === true;
    return fields["caller"] === undefined && isNamed;
  }

  private count(kind: string, line: ParsedLine, { subject = "", tookMs, fields = {} }: LineFacts, text?: string): void {
    const isLong = line.envelope.body.length > mostHeld;
    const event: Counted = {
      kind,
      subject: isLong ? shortened(subject) : subject,
      count: 1,
      seconds: 1,
      first: line.at,
      last: line.at,
      run: this.starts,
      position: this.lines,
      longestMs: Number.isFinite(tookMs) ? tookMs : undefined,
      fields,
      line: text ?? line,
      isCoarse: false,
    };
    if (isLong) settle(event);
    this.tally.add(event);
  }

  private remember(line: ParsedLine): void {
    const { at, hasZone, level, envelope } = line;
    this.tail.push({ at, hasZone, level, line: envelope.body.length > mostHeld ? readable(line) : line });
    if (this.tail.length > 4 * tailLines) this.tail = this.tail.slice(-tailLines);
  }

  /** Corrects its times, if they were read as UTC. */
  shift(offsetMs: number, isZone: boolean): void {
    if (!this.lacksZone) return;
    const moved = (at: number | undefined): number | undefined => (at === undefined ? at : at + offsetMs);
    this.lacksZone = !isZone;
    this.begin = moved(this.begin);
    this.from = moved(this.from);
    this.end = moved(this.end);
    this.tail = this.tail.map((line) => ({ ...line, at: moved(line.at), hasZone: isZone }));
    for (const event of this.tally.all()) {
      event.first = moved(event.first);
      event.last = moved(event.last);
    }
  }

  /** Makes the texts of its events now, which need less memory than the lines. */
  settle(): void {
    for (const event of this.tally.all()) settle(event);
  }

  get events(): number {
    return this.tally.size;
  }

  /** Takes over a later piece, which must not be used again. */
  append(later: Piece): void {
    for (const event of later.tally.all()) {
      event.run += this.starts;
      event.position += this.lines;
      this.tally.add(event);
    }
    const known = Object.entries(later.identity).filter(([, value]) => value !== undefined);
    this.identity = { ...this.identity, ...Object.fromEntries(known) };
    this.begin ??= later.begin;
    this.from ??= later.from;
    if (later.end !== undefined) this.end = Math.max(later.end, this.end ?? later.end);
    this.lacksZone ||= later.lacksZone;
    this.lines += later.lines;
    this.skipped += later.skipped;
    this.starts += later.starts;
    this.hasEtcdLine ||= later.hasEtcdLine;
    this.mentionsEtcd ||= later.mentionsEtcd;
    this.mentionsServer ||= later.mentionsServer;
    this.hasMatch ||= later.hasMatch;
    this.hasEtcdMatch ||= later.hasEtcdMatch;
    this.origin = joinedOrigins(this.origin, later.origin);
    this.label ??= later.label;
    this.tail = [...this.tail, ...later.tail].slice(-tailLines);
  }

  evidence(isLive: boolean): LogEvidence {
    const { from, lacksZone, lines, skipped, starts } = this;
    const to = from === undefined ? undefined : this.end;
    const events = this.tally.all().map(eventOf);
    const tail = this.tail.slice(-tailLines).map(tailText);
    const origin = joinedOrigins(this.origin, originOfDirectory(this.identity.settings?.["data-dir"]));
    return { from, to, isLive, lacksZone, lines: lines + skipped, skipped, starts, origin, events, tail };
  }
}

function tailText({ at, hasZone, level, line }: TailLine): string {
  const time = at === undefined ? "" : new Date(at).toISOString().slice(0, hasZone ? undefined : -1);
  const parts = [time, level.replace(/\W/g, ""), typeof line === "string" ? line : readable(line)];
  return parts.filter((part) => part !== "").join(" ");
}
