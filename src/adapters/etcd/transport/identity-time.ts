/**
 * quorate's own certificate is read for each new connection, and may first be issued, or fetched from a node. A deadline
 * is for the member, so that time does not count against it.
 */
import { milliseconds as now } from "../../../base/time/monotonic.ts";
import type { TlsMaterial } from "./dial.ts";

/** The time that one connection has spent on loading the identity. */
export class IdentityTime {
  #endedMs = 0;
  #since: number | undefined;

  get spentMs(): number {
    return this.#endedMs + (this.#since === undefined ? 0 : now() - this.#since);
  }

  /** One load at a time. */
  async measure<T>(load: () => Promise<T>): Promise<T> {
    this.#since = now();
    try {
      return await load();
    } finally {
      this.#endedMs = this.spentMs;
      this.#since = undefined;
    }
  }

  /** Monotonic milliseconds that stand still during a load. */
  now(): number {
    return now() - this.spentMs;
  }

  /** Calls `expire` after `ms`, and the time of any load meanwhile. @returns what cancels that */
  after(ms: number, expire: () => void): () => void {
    let timer: NodeJS.Timeout;
    const wait = (waitMs: number, grantedMs: number): void => {
      timer = setTimeout(() => {
        const { spentMs } = this;
        if (spentMs > grantedMs) wait(spentMs - grantedMs, spentMs);
        else expire();
      }, waitMs);
    };
    wait(ms, this.spentMs);
    return () => clearTimeout(timer);
  }
}

/** For a request on a connection of its own: to be awaited before its deadline begins. A failure is left to the request. */
export async function withLoadedIdentity<Options extends { readonly tls: () => Promise<TlsMaterial | undefined> }>(
  url: string,
  options: Options,
): Promise<Options> {
  if (!url.startsWith("https:")) return options;
  const loading = options.tls();
  await loading.catch(() => undefined);
  return { ...options, tls: () => loading };
}
