/** Reads the lines of one stream: joins those that a runtime has split, and gives each the best time that is known. */
import type { Envelope } from "../lines/envelope.js";
import { envelopeOf, parseBody, type ParsedLine } from "../lines/parse-line.js";
import { yearlessTime } from "../lines/times.js";

/** etcd logs a whole transaction in one line, but one of this length only by accident. */
export const mostLineLength = 256 * 1024;

export class LineReader {
  private readonly parts = new Map<boolean, Envelope>();
  private previous: ParsedLine | undefined;
  /** The last line that had both syslog's time and one of its own. It gives the year and the zone of the others. */
  private anchor: ParsedLine | undefined;

  /** @param now gives the year of times that have none */
  constructor(private readonly now: number | undefined) {}

  /** @returns undefined for a part of a line, and "skipped" for one that is cut, huge or binary */
  read(text: string): ParsedLine | "skipped" | undefined {
    if (text.length > mostLineLength) return "skipped";
    const envelope = this.whole(envelopeOf(text));
    if (envelope === undefined) return undefined;
    if (envelope.body.length > mostLineLength) return "skipped";
    const line = parseBody(envelope);
    if (line.format === "broken") return "skipped";
    this.previous = this.timed(line);
    return this.previous;
  }

  /** Lines whose last part has not come. */
  get unfinished(): number {
    return this.parts.size;
  }

  private whole(envelope: Envelope): Envelope | undefined {
    if (envelope.isPartial !== true && this.parts.size === 0) return envelope;
    const isStdout = envelope.stream === "stdout";
    const begun = this.parts.get(isStdout);
    const isHuge = begun !== undefined && begun.body.length > mostLineLength;
    const joined = begun === undefined ? envelope : isHuge ? begun : { ...begun, body: begun.body + envelope.body };
    if (envelope.isPartial === true) {
      this.parts.set(isStdout, joined);
      return undefined;
    }
    this.parts.delete(isStdout);
    return joined;
  }

  private timed(line: ParsedLine): ParsedLine {
    const { yearless } = line.envelope;
    const before = this.previous;
    if (line.at !== undefined) {
      if (yearless !== undefined) this.anchor = line;
      // Raft's lines in 3.4 have whole seconds, and would seem to precede the line before them.
      const isRounded =
        line.at % 1000 === 0 && before?.at !== undefined && Math.floor(before.at / 1000) * 1000 === line.at;
      return isRounded ? { ...line, at: before.at } : line;
    }
    if (yearless !== undefined && yearless !== before?.envelope.yearless) return this.bySyslog(line, yearless);
    return before?.at === undefined ? line : { ...line, at: before.at, hasZone: before.hasZone };
  }

  private bySyslog(line: ParsedLine, yearless: string): ParsedLine {
    const { at: anchorAt, hasZone = false, envelope } = this.anchor ?? {};
    if (anchorAt === undefined)
      return this.now === undefined ? line : { ...line, at: yearlessTime(yearless, this.now) };
    const written = yearlessTime(yearless, anchorAt);
    const anchorWritten = yearlessTime(envelope?.yearless ?? "", anchorAt);
    if (written === undefined || anchorWritten === undefined) return { ...line, at: anchorAt, hasZone };
    return { ...line, at: anchorAt + written - anchorWritten, hasZone };
  }
}
