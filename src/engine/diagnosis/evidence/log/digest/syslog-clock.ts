/** Reads syslog's times, which have neither a year nor a zone. Lines with a time of their own show both. */
import type { ParsedLine } from "../lines/parse-line.ts";
import { yearlessTime, zoneOffsetMs, type Stamp } from "../lines/times.ts";

const dayMs = 86_400_000;

export class SyslogClock {
  /** What must be added to syslog's time, read as UTC. */
  private offsetMs: number | undefined;
  private latest: number | undefined;
  private text = "";
  private written: number | undefined;

  private isYearKnown = false;
  private readonly onShift: (offsetMs: number, isZone: boolean) => void;

  /** @param onShift called when the year or the zone is learnt, with what must be added to the earlier times */
  constructor(now: number | undefined, onShift: (offsetMs: number, isZone: boolean) => void) {
    this.onShift = onShift;
    this.latest = now === undefined ? undefined : now + 2 * dayMs;
  }

  timeOf({ at, hasZone }: ParsedLine, yearless: string): Stamp | undefined {
    if (at !== undefined) this.latest = at + 180 * dayMs;
    if (at !== undefined && !this.isYearKnown) this.correctYear(at + 180 * dayMs);
    const isZoneNew = hasZone && this.offsetMs === undefined;
    if (this.latest !== undefined && (yearless !== this.text || isZoneNew)) {
      this.text = yearless;
      this.written = yearlessTime(yearless, this.latest);
    }
    if (this.written === undefined) return undefined;
    if (at !== undefined && hasZone) {
      this.offsetMs = zoneOffsetMs(at, this.written);
      if (isZoneNew) this.onShift(this.offsetMs, true);
      return undefined;
    }
    // journalctl may run in another zone than etcd, so all lines go by one clock.
    const bySyslog = at === undefined ? this.written : at + zoneOffsetMs(this.written, at);
    return { at: bySyslog + (this.offsetMs ?? 0), hasZone: this.offsetMs !== undefined };
  }

  /** The lines so far were taken for recent ones. */
  private correctYear(latest: number): void {
    this.isYearKnown = true;
    const guessed = this.written;
    if (guessed === undefined) return;
    this.written = yearlessTime(this.text, latest) ?? guessed;
    if (this.written !== guessed) this.onShift(this.written - guessed, false);
  }
}
