/** Sorts the lines of one file into pieces: by the host, container and process that wrote them, and by member ID. */
import type { ClientError, ClientLogEvidence } from "../../log-evidence.ts";
import type { ParsedLine } from "../lines/parse-line.ts";
import { Paste } from "../lines/paste.ts";
import { shortened } from "../lines/readable.ts";
import { isBootMark } from "../patterns/supervisors.ts";
import { mayBeEtcds } from "./authors.ts";
import { ClientLog } from "./client-log.ts";
import type { DigestOptions } from "./digest-lines.ts";
import { LineReader } from "./line-reader.ts";
import { joinPieces, mostMembers } from "./members.ts";
import { Piece } from "./piece.ts";
import { ownIdIn, startIn } from "./start-lines.ts";
import { SyslogClock } from "./syslog-clock.ts";
import { headingIn, joinedOrigins, ofUnit, originOfFile, type Heading } from "./whereabouts.ts";

export interface Sorted {
  readonly pieces: readonly Piece[];
  readonly lines: number;
  readonly skipped: number;
  /** Lines of members beyond the most that are kept. */
  readonly dropped: number;
  /** Lines among those of several members that do not say whose they are. */
  readonly unassigned: number;
  /** Lines that were read as far as they go. */
  readonly cut: number;
  /** What the lines of other programs say about etcd. */
  readonly client: ClientLogEvidence | undefined;
}

/** The lines that have the same prefix. */
interface Strand {
  readonly place: string;
  readonly label: string | undefined;
  current: Piece;
  /** The IDs from which it has changed to another one without a start. */
  readonly left: Set<string>;
  /** Set once members are seen to take turns. `current` then has the lines without an ID. */
  byId?: Map<string, Piece>;
}

const mostStrands = 64;
const mostClosed = 128;
const mostAddedEvents = 10_000;
/** A time that is so much earlier than the one before begins another file, as in the output of `cat`. */
const backwardsMs = 5000;

/** Beside etcd's own lines, the errors of a client count only if they go on to the end. */
const leastErrors = 3;
const lastLines = 30;

const embedding = /^(?:k3s|rke2)$/;
const supervising = /^(?:systemd|kernel|kubelet|containerd|crio|docker|dockerd|podman)$/;

const isKnownError = ({ kind }: ClientError): boolean => kind !== "unknown";

export class Sorter {
  private readonly reader: LineReader;
  private readonly paste = new Paste((text) => this.addLine(this.reader.read(text)));
  private readonly client = new ClientLog();
  private heading: Heading | undefined;
  /** By origin and process. */
  private readonly strands = new Map<string, Strand>();
  /** By origin: the strand with etcd's last line, which also gets those of systemd, kubelet and the kernel. */
  private readonly latest = new Map<string, Strand>();
  private closed: Piece[] = [];
  private last: Piece | undefined;
  private lines = 0;
  private skipped = 0;
  private dropped = 0;
  private cut = 0;
  /** The events of the pieces that were closed since they were last joined. */
  private addedEvents = 0;
  private readonly file: string;
  private readonly options: DigestOptions;

  /** @param file names the place of lines that have no prefix; the same for the rotated files of one log */
  constructor(file: string, options: DigestOptions) {
    this.file = file;
    this.options = options;
    const clock = new SyslogClock(options.now, (offsetMs, isZone) => {
      const open = [...this.strands.values()].map(({ current }) => current);
      for (const piece of [...this.closed, ...open]) piece.shift(offsetMs, isZone);
    });
    this.reader = new LineReader(clock);
  }

  add(text: string): void {
    this.paste.add(text);
  }

  private addLine(line: ParsedLine | "skipped" | undefined): void {
    if (line === "skipped") this.addSkipped();
    if (typeof line !== "object") return;
    this.lines += 1;
    if (line.isCut === true) this.cut += 1;
    // The mark has no prefix, and belongs to the host of the line before it.
    if (isBootMark(line)) return this.last?.isEtcd === true ? this.last.add(line, false) : undefined;
    const heading = headingIn(line);
    this.heading = heading ?? this.heading;
    const strand = this.strandOf(line);
    if (line.format === "foreign" || strand?.current.hasEtcdLine !== true) this.client.add(line, this.lines);
    if (strand === undefined) return;
    const id = line.format === "foreign" ? undefined : ownIdIn(line);
    const start = startIn(line, strand.current.phase);
    const isStart = start?.isNew === true;
    if (strand.byId === undefined) this.advance(strand, line, id, isStart);
    strand.current.phase = start?.phase ?? strand.current.phase;
    this.last = (id === undefined ? undefined : this.pieceWithId(strand, id)) ?? strand.current;
    if (heading !== undefined) this.last.origin = joinedOrigins(this.last.origin, this.knownOrigin());
    this.last.add(line, isStart);
    const origin = this.originOf(line);
    if (this.last.isEtcd || !this.latest.has(origin)) this.latest.set(origin, strand);
  }

  /** Counts a line that cannot be read. */
  addSkipped(): void {
    this.lines += 1;
    this.skipped += 1;
    if (this.last !== undefined) this.last.skipped += 1;
  }

  finish(): Sorted {
    this.paste.finish();
    for (const line of this.reader.unfinished()) this.addLine(line);
    for (const key of this.strands.keys()) this.closeStrand(key);
    if (this.closed.length > mostMembers) this.fold();
    const client = this.client.evidence();
    const isClients = client !== undefined && (client.program !== undefined || client.errors.some(isKnownError));
    const pieces = this.closed.filter(({ isServer }) => isServer || !isClients);
    for (const piece of pieces) piece.settle();
    const [first] = pieces;
    if (first !== undefined) first.skipped += this.skipped - pieces.reduce((sum, piece) => sum + piece.skipped, 0);
    const unassigned = pieces.reduce((sum, piece) => sum + (piece.isMixed ? piece.lines : 0), 0);
    const { lines, skipped, dropped, cut } = this;
    const errors = client?.errors.filter(isKnownError).reduce((sum, { count }) => sum + count, 0) ?? 0;
    const isFailing = errors >= leastErrors && lines - this.client.lastError <= lastLines;
    return {
      pieces,
      lines,
      skipped,
      dropped,
      unassigned,
      cut,
      client: pieces.length === 0 || isFailing ? client : undefined,
    };
  }

  private originOf({ envelope }: ParsedLine): string {
    return envelope.origin || (this.heading?.place ?? "");
  }

  private knownOrigin(): Piece["origin"] {
    const typed = this.heading?.origin;
    return joinedOrigins(originOfFile(this.file), typed?.wrappers === undefined ? undefined : typed);
  }

  /** @returns undefined for a line of a program that has nothing to do with etcd */
  private strandOf(line: ParsedLine): Strand | undefined {
    const { pid } = line.envelope;
    const origin = this.originOf(line);
    const key = pid === undefined ? origin : `${origin} ${pid}`;
    const own = this.strands.get(key);
    const isOwn = mayBeEtcds(line) || own?.current.isEtcd === true || embedding.test(line.program ?? "");
    if (!isOwn && line.program !== undefined && !supervising.test(line.program)) return undefined;
    const known = isOwn ? own : (this.supervisedAt(origin, line) ?? own);
    if (known !== undefined) return known;
    const place = origin === "" ? this.file : shortened(origin);
    const { pod, container } = this.heading?.origin ?? {};
    const label = line.envelope.origin === "" ? (pod ?? container) : place;
    const strand: Strand = { place, label, current: this.newPiece({ place, label }), left: new Set() };
    // systemd names the unit before its process logs.
    const unit = this.latest.get(origin)?.current.origin?.unit;
    if (unit !== undefined) strand.current.origin = joinedOrigins(ofUnit(unit), strand.current.origin);
    if (this.strands.size >= mostStrands) this.closeStrand(this.idlest());
    this.strands.set(key, strand);
    return strand;
  }

  /** People paste lines of the kernel or of systemd, which name their host, below a log of etcd that names none. */
  private supervisedAt(origin: string, { program }: ParsedLine): Strand | undefined {
    const ofOrigin = this.latest.get(origin);
    const bare = this.latest.get("");
    const isOfEtcd = bare !== undefined && (bare.current.hasEtcdLine || (bare.current.isEtcd && bare.current.hasEnded));
    const isBelow = (program === "kernel" || program === "systemd") && isOfEtcd;
    return isBelow && ofOrigin?.current.isEtcd !== true ? bare : ofOrigin;
  }

  private newPiece({ place, label }: Pick<Strand, "place" | "label">): Piece {
    const { since = 0 } = this.options;
    const piece = new Piece(place, (at) => at >= since);
    piece.label = label;
    piece.origin = this.knownOrigin();
    return piece;
  }

  private idlest(): string {
    const byEnd = [...this.strands].sort(([, a], [, b]) => (a.current.end ?? 0) - (b.current.end ?? 0));
    return byEnd[0]?.[0] ?? "";
  }

  /** Begins a new piece where the line belongs to another process, member or file. */
  private advance(strand: Strand, line: ParsedLine, id: string | undefined, isStart: boolean): void {
    const { identity, end } = strand.current;
    const isOther = id !== undefined && identity.id !== undefined && id !== identity.id;
    if (isOther && strand.left.has(id)) return this.mix(strand);
    const isEarlier = line.at !== undefined && end !== undefined && line.at < end - backwardsMs && mayBeEtcds(line);
    if (isStart || isEarlier) strand.left.clear();
    else if (isOther && identity.id !== undefined && strand.left.size < mostMembers) strand.left.add(identity.id);
    if (isStart || isEarlier || isOther) {
      const { origin } = strand.current;
      this.close(strand.current);
      strand.current = this.newPiece(strand);
      strand.current.origin = origin;
    }
    strand.current.identity.id ??= id;
  }

  /** What was sorted so far, by the order of the lines, cannot be trusted. */
  private mix(strand: Strand): void {
    const mixed = this.newPiece(strand);
    for (const piece of this.closed.filter(({ place }) => place === strand.place)) mixed.append(piece);
    this.closed = this.closed.filter(({ place }) => place !== strand.place);
    mixed.append(strand.current);
    mixed.isMixed = true;
    strand.current = mixed;
    strand.byId = new Map();
  }

  private pieceWithId(strand: Strand, id: string): Piece | undefined {
    const { byId } = strand;
    if (byId === undefined || byId.has(id) || byId.size >= mostMembers) return byId?.get(id);
    const piece = this.newPiece(strand);
    piece.identity.id = id;
    byId.set(id, piece);
    return piece;
  }

  private closeStrand(key: string): void {
    const strand = this.strands.get(key);
    if (strand === undefined) return;
    this.strands.delete(key);
    for (const [origin, latest] of this.latest) if (latest === strand) this.latest.delete(origin);
    if (strand.current.isMixed) strand.current.identity = {};
    for (const piece of [strand.current, ...(strand.byId?.values() ?? [])]) this.close(piece);
  }

  private close(piece: Piece): void {
    if (!piece.isEtcd) return;
    this.closed.push(piece);
    this.addedEvents += piece.events;
    if (this.closed.length > mostClosed || this.addedEvents > mostAddedEvents) this.fold();
  }

  private fold(): void {
    const { members, dropped } = joinPieces(this.closed);
    this.closed = members;
    this.dropped += dropped;
    this.addedEvents = 0;
  }
}
