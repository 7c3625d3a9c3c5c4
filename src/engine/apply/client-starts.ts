/** What a run has seen of each listed client since it has started that client. */
import type { SeenClient, UnseenClient } from "../observe/clients/client-observation.ts";
import { restartsTolerated } from "../plan/crash-looping.ts";

interface Start {
  /** The client right before the start. */
  readonly before: SeenClient | undefined;
  /** Its first failure counts, and not only a crash loop. */
  readonly hasOneTry: boolean;
  /** The starts that its supervisor has made since. */
  readonly tries: Set<string>;
  cause: string | undefined;
  hasGivenUp: boolean;
}

export class ClientStarts {
  readonly #starts = new Map<string, Start>();

  /** To be called before the client is started or restarted. */
  expect(name: string, before: SeenClient | undefined, hasOneTry: boolean): void {
    this.#starts.set(name, { before, hasOneTry, tries: new Set(), cause: undefined, hasGivenUp: false });
  }

  /** @returns the observation as it counts: the process from before the start is stale, whatever its files say */
  see(name: string, seen: SeenClient | UnseenClient): SeenClient | UnseenClient {
    const start = this.#starts.get(name);
    if (start === undefined || seen.state === "unknown") return seen;
    if (seen.pid !== undefined && seen.pid === start.before?.pid) return { ...seen, isStale: true };
    const { tries, hasOneTry } = start;
    if (seen.start !== undefined && seen.start !== start.before?.start) tries.add(seen.start);
    // Only between two starts does the observation have the end of the log.
    if (seen.readiness.ready === "no" && (seen.pid === undefined || tries.size <= 1)) start.cause = seen.readiness.why;
    if (seen.readiness.ready !== "no" && seen.isStale) start.cause = otherSettings;
    const isUnexplained = seen.ownSettings?.because === "unexplained";
    if (isUnexplained) start.cause = otherSettings;
    const isOver =
      seen.hasFailed ||
      seen.state === "stopped" ||
      tries.size > restartsTolerated ||
      (hasOneTry && seen.awaitsRestart && tries.size > 0);
    start.hasGivenUp = isOver || (isUnexplained && seen.readiness.ready !== "no");
    return seen;
  }

  /** The client as it was before this run's last start of it. */
  before(name: string): SeenClient | undefined {
    return this.#starts.get(name)?.before;
  }

  /** Why the client is not ready since its start; undefined when that is not known. */
  cause(name: string): string | undefined {
    return this.#starts.get(name)?.cause;
  }

  /** Whether more waiting cannot help. */
  hasGivenUp(name: string): boolean {
    return this.#starts.get(name)?.hasGivenUp === true;
  }
}

const otherSettings = "it runs with other settings than the delivered ones";
