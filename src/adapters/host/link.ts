/** Judges by what a shell has seen whether its link is so slow that compression saves time. */

/** A request to a host in the same network is answered sooner. */
const farMs = 20;
/** One core compresses what fills a link of up to about 20 MB per second. */
const slowBytesPerMs = 20_000;
/** ssh and the kernel buffer more than 2 MiB, so fewer bytes say nothing about the rate. */
const windowBytes = 6 << 20;
/** A busy host looks like a slow link, and gzip keeps it busy. So a near one is tried again after so many windows. */
const retryWindows = 8;

/** One direction of a link. */
export class Link {
  #quickestAnswerMs = Infinity;
  #isMeasuredSlow: boolean | undefined;
  #slowWindows = 0;
  #window = { bytes: 0, ms: 0, longestMs: 0 };

  /** Until a rate is measured, a far link counts as slow. */
  get isSlow(): boolean {
    return this.#isMeasuredSlow ?? this.#quickestAnswerMs > farMs;
  }

  /** @param ms from a request to its answer */
  noteAnswer(ms: number): void {
    this.#quickestAnswerMs = Math.min(this.#quickestAnswerMs, ms);
  }

  /** @param bytes as they have crossed @param ms for which this machine has waited for them */
  noteTransfer(bytes: number, ms: number): void {
    const window = this.#window;
    window.bytes += bytes;
    window.ms += ms;
    window.longestMs = Math.max(window.longestMs, ms);
    if (window.bytes < windowBytes) return;
    // The longest wait is left out, since the host may have been at another command.
    const isSlow = window.bytes < slowBytesPerMs * (window.ms - window.longestMs);
    this.#slowWindows = isSlow ? this.#slowWindows + 1 : 0;
    const triesAgain = this.#quickestAnswerMs <= farMs && this.#slowWindows % retryWindows === 0;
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
