/** The faults, each staged in one way for every place. */
import { readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { overwrite } from "./damage.js";
import type { FaultPlace, WithFiles } from "./place.js";
import { flipWalRecord } from "./wal-record.js";

export const fillerKey = "/filler";
const pageBytes = 4096;
const mostWrites = 10_000;

const garbage = (bytes: number): Buffer => Buffer.alloc(bytes, "Z");
const databaseIn = (data: string): string => join(data, "member", "snap", "db");

/** What happens to the data directory of a member that does not run. */
export const harms = {
  /** The directory stays, since it may be a mount point. */
  emptied(data) {
    for (const name of readdirSync(data)) rmSync(join(data, name), { recursive: true });
  },
  removed: (data) => rmSync(data, { recursive: true }),
  "WAL damaged": flipWalRecord,
  "meta pages overwritten": (data) => overwrite(databaseIn(data), 0, garbage(2 * pageBytes)),
  "database overwritten": (data) => overwrite(databaseIn(data), 0, garbage(statSync(databaseIn(data)).size)),
  /** Not emptied: two empty members may join the third again, and catch up by themselves. */
  destroyed(data) {
    const wal = join(data, "member", "wal");
    for (const name of readdirSync(wal)) overwrite(join(wal, name), 0, garbage(1 << 20));
    overwrite(databaseIn(data), 0, garbage(statSync(databaseIn(data)).size));
  },
} satisfies Record<string, (dataDirectory: string) => void>;

export type Harm = keyof typeof harms;

export function harm(place: WithFiles, how: Harm, members: readonly string[]): Promise<void> {
  return place.whileDown(members, () => {
    for (const member of members) harms[how](place.dataOf(member));
  });
}

/**
 * Writes until etcd raises NOSPACE.
 * @param write resolves with etcd's refusal as `stderr`, or rejects with it
 * @throws Error of any other rejection, or when the quota is not reached
 */
export async function fillQuota(write: (index: number) => Promise<unknown>): Promise<void> {
  const isFull = (said: unknown): boolean => String(said).includes("database space exceeded");
  for (let index = 0; index < mostWrites; index += 1) {
    try {
      const answer = (await write(index)) as { stderr?: string } | undefined;
      if (isFull(answer?.stderr)) return;
    } catch (error) {
      if (isFull(error)) return;
      throw error;
    }
  }
  throw new Error(`the quota was not reached by ${mostWrites} writes`);
}

export interface Fault {
  /** doctor must name one of these findings. */
  readonly causes: readonly string[];
  /** @param members the ones that it hits; none of them leads */
  stage(place: FaultPlace, members: readonly string[]): Promise<void>;
}

export const faults = {
  "a stopped member": {
    causes: ["stopped-by-signal", "not-running"],
    stage: (place, members) => place.stop(members),
  },
  "a damaged WAL": {
    causes: ["damaged-log"],
    stage: (place, members) => harm(place, "WAL damaged", members),
  },
  "an emptied directory": {
    // With `initial-cluster-state=existing` the member starts, and panics at the leader's first message.
    causes: ["data-missing", "lost-entries"],
    stage: (place, members) => harm(place, "emptied", members),
  },
  "a damaged database": {
    causes: ["damaged-database"],
    stage: (place, members) => harm(place, "database overwritten", members),
  },
  "a lost quorum": {
    causes: ["quorum-lost", "damaged-database", "damaged-log"],
    stage: (place, members) => harm(place, "destroyed", members),
  },
  NOSPACE: {
    causes: ["no-compaction", "rewritten-keys"],
    stage: (place, [through = ""]) => fillQuota(() => place.etcdctl(through, ["put", fillerKey], "x".repeat(300_000))),
  },
} satisfies Record<string, Fault>;

export type FaultName = keyof typeof faults;
