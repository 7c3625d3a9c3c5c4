/** Sorts the lines of one file into pieces: by the host, container and process that wrote them, and by member ID. */
import type { ParsedLine } from "../lines/parse-line.js";
import { shortened } from "../lines/readable.js";
import type { DigestOptions } from "./digest-lines.js";
import { LineReader } from "./line-reader.js";
import { joinPieces, mostMembers } from "./members.js";
import { Piece } from "./piece.js";
import { ownIdIn, phase, startIn } from "./start-lines.js";

export interface Sorted {
  readonly pieces: readonly Piece[];
  readonly lines: number;
  readonly skipped: number;
  /** Lines of members beyond the most that are kept. */
  readonly dropped: number;
  /** Lines among those of several members that do not say whose they are. */
  readonly unassigned: number;
}

/** The lines that have the same prefix. */
interface Strand {
  readonly place: string;
  current: Piece;
  /** The IDs from which it has changed to another one without a start. */
  readonly left: Set<string>;
  /** Set once members are seen to take turns. `current` then has the lines without an ID. */
  byId?: Map<string, Piece>;
}

const mostStrands = 64;
const mostClosed = 128;
/** A time that is so much earlier than the one before begins another file, as in the output of `cat`. */
const backwardsMs = 5000;

export class Sorter {
  private readonly reader: LineReader;
  /** By origin and process. */
  private readonly strands = new Map<string, Strand>();
  /** By origin: the strand with etcd's last line, which also gets those of systemd, kubelet and the kernel. */
  private readonly latest = new Map<string, Strand>();
  private closed: Piece[] = [];
  private last: Piece | undefined;
  private lines = 0;
  private skipped = 0;
  private dropped = 0;

  /** @param file names the place of lines that have no prefix; the same for the rotated files of one log */
  constructor(
    private readonly file: string,
    private readonly options: DigestOptions,
  ) {
    this.reader = new LineReader(options.now);
  }

  add(text: string): void {
    const line = this.reader.read(text);
    if (line === "skipped") this.skip();
    if (typeof line !== "object") return;
    this.lines += 1;
    const strand = this.strandOf(line);
    const id = line.format === "foreign" ? undefined : ownIdIn(line);
    const isStart = strand.byId === undefined && this.advance(strand, line, id);
    this.last = (id === undefined ? undefined : this.pieceWithId(strand, id)) ?? strand.current;
    this.last.add(line, isStart);
  }

  /** Counts a line that cannot be read. */
  skip(): void {
    this.lines += 1;
    this.skipped += 1;
    if (this.last !== undefined) this.last.skipped += 1;
  }

  finish(): Sorted {
    for (let left = this.reader.unfinished; left > 0; left -= 1) this.skip();
    for (const key of this.strands.keys()) this.closeStrand(key);
    const pieces = this.closed;
    const [first] = pieces;
    if (first !== undefined) first.skipped += this.skipped - pieces.reduce((sum, piece) => sum + piece.skipped, 0);
    const unassigned = pieces.reduce((sum, piece) => sum + (piece.isMixed ? piece.lines : 0), 0);
    return { pieces, lines: this.lines, skipped: this.skipped, dropped: this.dropped, unassigned };
  }

  private strandOf({ format, program, envelope: { origin, pid } }: ParsedLine): Strand {
    const key = pid === undefined ? origin : `${origin} ${pid}`;
    const isEtcds = format === "json" || format === "text" || program?.includes("etcd") === true;
    const latest = this.latest.get(origin);
    let strand = this.strands.get(key) ?? (isEtcds ? undefined : latest);
    if (strand === undefined) {
      const place = origin === "" ? this.file : shortened(origin);
      strand = { place, current: new Piece(place, this.options.since), left: new Set() };
      if (this.strands.size >= mostStrands) this.closeStrand(this.idlest());
      this.strands.set(isEtcds ? key : origin, strand);
    }
    if (latest === undefined || (isEtcds && latest !== strand && strand.current.isEtcd))
      this.latest.set(origin, strand);
    return strand;
  }

  private idlest(): string {
    const byEnd = [...this.strands].sort(([, a], [, b]) => (a.current.end ?? 0) - (b.current.end ?? 0));
    return byEnd[0]?.[0] ?? "";
  }

  /** Begins a new piece where the line belongs to another process or member. @returns whether a process starts */
  private advance(strand: Strand, line: ParsedLine, id: string | undefined): boolean {
    const { identity, end } = strand.current;
    const isOther = id !== undefined && identity.id !== undefined && id !== identity.id;
    if (isOther && strand.left.has(id)) {
      this.mix(strand);
      return false;
    }
    const start = startIn(line, strand.current.phase);
    const isEtcds = line.format === "json" || line.format === "text";
    const isEarlier = isEtcds && line.at !== undefined && end !== undefined && line.at < end - backwardsMs;
    if (start?.isNew === true || isEarlier) strand.left.clear();
    else if (isOther && identity.id !== undefined && strand.left.size < mostMembers) strand.left.add(identity.id);
    if (start?.isNew === true || isEarlier || isOther) {
      this.close(strand.current);
      strand.current = new Piece(strand.place, this.options.since);
    }
    strand.current.phase = start?.phase ?? strand.current.phase;
    strand.current.identity.id ??= id;
    return start?.isNew === true;
  }

  /** What was sorted so far, by the order of the lines, cannot be trusted. */
  private mix(strand: Strand): void {
    const mixed = new Piece(strand.place, this.options.since);
    for (const piece of this.closed.filter(({ place }) => place === strand.place)) mixed.append(piece);
    this.closed = this.closed.filter(({ place }) => place !== strand.place);
    mixed.append(strand.current);
    mixed.isMixed = true;
    mixed.phase = phase.running;
    strand.current = mixed;
    strand.byId = new Map();
  }

  private pieceWithId({ byId, place }: Strand, id: string): Piece | undefined {
    if (byId === undefined || byId.has(id) || byId.size >= mostMembers) return byId?.get(id);
    const piece = new Piece(place, this.options.since);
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
    if (this.closed.length <= mostClosed) return;
    const { members, dropped } = joinPieces(this.closed);
    this.closed = members;
    this.dropped += dropped;
  }
}
