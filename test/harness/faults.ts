/** The faults, each staged in one way for every place. */
import { harm } from "./harms.ts";
import type { WithEtcdctl, WithFiles, WithStop } from "./place.ts";

export const fillerKey = "/filler";
const fillMs = 600_000;

/**
 * Writes until etcd raises NOSPACE.
 * @param write resolves with etcd's refusal as `stderr`, or rejects with it
 * @throws Error of any other rejection, or when the quota is not reached
 */
export async function fillQuota(write: (index: number) => Promise<unknown>): Promise<void> {
  const isFull = (said: unknown): boolean => String(said).includes("database space exceeded");
  const end = Date.now() + fillMs;
  for (let index = 0; Date.now() < end; index += 1) {
    try {
      const answer = (await write(index)) as { stderr?: string } | undefined;
      if (isFull(answer?.stderr)) return;
    } catch (error) {
      if (isFull(error)) return;
      throw error;
    }
  }
  throw new Error(`the quota was not reached in ${fillMs} ms`);
}

export interface Fault<Place> {
  /** doctor must name one of these findings. */
  readonly causes: readonly string[];
  /** @param members the ones that it hits; none of them leads */
  readonly stage: (place: Place, members: readonly string[]) => Promise<void>;
}

export const faults = {
  "a stopped member": {
    causes: ["stopped-by-signal", "not-running"],
    stage: (place: WithStop, members) => place.stop(members),
  },
  "a damaged WAL": {
    causes: ["damaged-log"],
    stage: (place: WithFiles, members) => harm(place, "WAL damaged", members),
  },
  "an emptied directory": {
    // With `initial-cluster-state=existing` the member starts, and panics at the leader's first message.
    causes: ["data-missing", "lost-entries"],
    stage: (place: WithFiles, members) => harm(place, "emptied", members),
  },
  "a damaged database": {
    causes: ["damaged-database"],
    stage: (place: WithFiles, members) => harm(place, "database overwritten", members),
  },
  "a lost quorum": {
    causes: ["quorum-lost", "damaged-database", "damaged-log"],
    stage: (place: WithFiles, members) => harm(place, "destroyed", members),
  },
  NOSPACE: {
    causes: ["no-compaction", "rewritten-keys"],
    stage: (place: WithEtcdctl, [through = ""]) =>
      fillQuota(() => place.etcdctl(through, ["put", fillerKey], "x".repeat(300_000))),
  },
} satisfies Record<string, Fault<never>>;
