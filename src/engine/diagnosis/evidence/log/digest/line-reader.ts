/** Reads the lines of one stream: joins those that a runtime has split, and gives each the best time that is known. */
import type { Envelope } from "../lines/envelope.ts";
import { envelopeOf, parseBody, type ParsedLine } from "../lines/parse-line.ts";
import type { SyslogClock } from "./syslog-clock.ts";

/** etcd logs a whole transaction in one line, but one of this length only by accident. */
export const mostLineLength = 256 * 1024;

const mostPrefixes = 32;

export class LineReader {
  /** The origins of unknown prefixes that stood before a line of etcd. A panic has them too. */
  private readonly prefixes = new Map<string, string>();
  private readonly parts = new Map<boolean, Envelope>();
  private previous: ParsedLine | undefined;
  private readonly clock: SyslogClock;

  constructor(clock: SyslogClock) {
    this.clock = clock;
  }

  /** @returns undefined for a part of a line, and "skipped" for one that is cut, huge or binary */
  read(text: string): ParsedLine | "skipped" | undefined {
    if (text.length > mostLineLength) return "skipped";
    const envelope = this.whole(this.unwrapped(text));
    return envelope === undefined ? undefined : this.parsed(envelope);
  }

  /** The lines whose last part has not come, as far as they go. */
  unfinished(): (ParsedLine | "skipped")[] {
    return [...this.parts.values()].map((envelope) => this.parsed(envelope));
  }

  private parsed(envelope: Envelope): ParsedLine | "skipped" {
    if (envelope.body.length > mostLineLength) return "skipped";
    const line = parseBody(envelope);
    if (line.format === "broken") return "skipped";
    const { prefix, origin } = line.envelope;
    if (prefix !== undefined && /[ :]$/.test(prefix) && this.prefixes.size < mostPrefixes)
      this.prefixes.set(prefix, origin);
    this.previous = this.timed(line);
    return this.previous;
  }

  private unwrapped(text: string): Envelope {
    const envelope = envelopeOf(text);
    if (this.prefixes.size === 0 || envelope.origin !== "") return envelope;
    const [prefix = "", origin = ""] = [...this.prefixes].find(([known]) => envelope.body.startsWith(known)) ?? [];
    return { ...envelope, origin, body: envelope.body.slice(prefix.length) };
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
    const stamp = yearless === undefined ? undefined : this.clock.timeOf(line, yearless);
    const at = stamp?.at ?? line.at;
    const before = this.previous;
    // Syslog, and Raft in 3.4, have whole seconds. Such a line would seem to precede the one before it.
    if (before?.at !== undefined && (at === undefined || at === before.at - (before.at % 1000)))
      return { ...line, at: before.at, hasZone: at === undefined ? before.hasZone : (stamp ?? line).hasZone };
    return stamp === undefined ? line : { ...line, ...stamp };
  }
}
