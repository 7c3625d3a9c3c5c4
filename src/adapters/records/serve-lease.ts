/**
 * The claims of `quorate serve` to a cluster without hosts: one file for each process, in the cluster's records. With
 * hosts, the lease is a file on each, so neither needs etcd's quorum. It only chooses who notifies and keeps the
 * schedules.
 */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod/mini";
import { ifThere, textNow } from "../../base/files/if-there.ts";
import { jsonIn } from "../../base/files/json.ts";
import { processRuns } from "../../base/files/process-runs.ts";

const claimShape = z.object({
  operator: z.string(),
  machine: z.string(),
  pid: z.number(),
  since: z.string(),
  /** Milliseconds since the epoch. */
  until: z.number(),
});
export type Claim = z.output<typeof claimShape>;

export const leaseFolder = (records: string): string => join(records, "serve-lease");

/** Sorted paths. */
export async function claimFiles(folder: string): Promise<string[]> {
  const names = (await ifThere(readdir(folder))) ?? [];
  return names
    .filter((name) => /^[\w-]+\.json$/.test(name))
    .sort()
    .map((name) => join(folder, name));
}

export const claimIn = (file: string): Claim | undefined => claimShape.safeParse(jsonIn(textNow(file) ?? "")).data;

export const isLive = (claim: Claim | undefined): boolean => claim !== undefined && claim.until > Date.now();

/** @param here the name of this machine */
export const hasEnded = ({ machine, pid }: Claim, here: string): boolean => machine === here && !processRuns(pid);
