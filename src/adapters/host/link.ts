/** Judges by what a shell has seen whether its link is so slow that compression saves time. */

/** A round trip to a host in the same network is shorter. */
const farMs = 15;
/**
 * Compression moves 40 to 120 MB of a file per second. A near host that takes less is often only busy, which gzip would
 * make worse, so its link must be much slower than that.
 */
const slowBytesPerMs = { near: 20_000, far: 50_000 };
/** ssh and the kernel buffer more than 2 MiB, so fewer bytes say nothing about the rate. */
const windowBytes = 6 << 20;
/**
 * A busy host looks like a slow link, and gzip keeps it busy. So a near one is tried again after its first slow window,
 * and then after so many more.
 */
const retryWindows = 8;

/** One direction of a link. */
export class Link {
  #shortestRoundTripMs = Infinity;
  #isMeasuredSlow: boolean | undefined;
  #slowWindows = 0;
  #window = { bytes: 0, ms: 0, longestMs: 0 };

  /** Until a rate is measured, a far link counts as slow. */
  get isSlow(): boolean {
    return this.#isMeasuredSlow ?? this.#isFar;
  }

  get #isFar(): boolean {
    return this.#shortestRoundTripMs > farMs;
  }

  noteRoundTrip(ms: number): void {
    this.#shortestRoundTripMs = Math.min(this.#shortestRoundTripMs, ms);
  }

  /** @param bytes as they have crossed @param ms that they took, with their compression */
  noteTransfer(bytes: number, ms: number): void {
    const window = this.#window;
    window.bytes += bytes;
    window.ms += ms;
    window.longestMs = Math.max(window.longestMs, ms);
    if (window.bytes < windowBytes) return;
    // The longest wait is left out, since the host may have been at another command.
    const isSlow = window.bytes < slowBytesPerMs[this.#isFar ? "far" : "near"] * (window.ms - window.longestMs);
    this.#slowWindows = isSlow ? this.#slowWindows + 1 : 0;
    const triesAgain = !this.#isFar && this.#slowWindows % retryWindows === 1;
    this.#isMeasuredSlow = isSlow && !triesAgain;
    this.#window = { bytes: 0, ms: 0, longestMs: 0 };
  }
}

/** What a shell needs of a link. */
export type LinkGauge = Pick<Link, keyof Link>;

export interface Links {
  /** To the host. */
  readonly up: LinkGauge;
  readonly down: LinkGauge;
}
