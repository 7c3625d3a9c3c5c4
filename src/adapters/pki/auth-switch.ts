/** Whether a cluster had authentication enabled when quorate last switched it, or saw it switched. Pure. */
import * as z from "zod/mini";

const switchShape = z.object({
  /** Milliseconds since the epoch, and later than the switch before it. */
  at: z.number(),
  isEnabled: z.boolean(),
  clusterId: z.string(),
  /** A Raft index (decimal) at which the cluster was in this state. etcd's auth revision does not count an enabling. */
  index: z.string().check(z.regex(/^\d{1,20}$/)),
});

export type AuthSwitch = z.infer<typeof switchShape>;
export type SeenSwitch = Omit<AuthSwitch, "at">;

/** @returns undefined for a value of another shape */
export const parseSwitch = (stored: unknown): AuthSwitch | undefined => switchShape.safeParse(stored).data;

/** The later one wins. @param isSigned otherwise theirs does not switch authentication off */
export function joinSwitches(
  ours: AuthSwitch | undefined,
  theirs: AuthSwitch | undefined,
  isSigned: boolean,
): AuthSwitch | undefined {
  if (ours === undefined || theirs === undefined) return ours ?? theirs;
  if (!isSigned && ours.isEnabled && !theirs.isEnabled) return ours;
  return theirs.at > ours.at ? theirs : ours;
}

/** A lower index is that of a cluster which has begun again under its old ID. */
export const isNewSwitch = (last: AuthSwitch | undefined, seen: SeenSwitch): boolean =>
  last?.isEnabled !== seen.isEnabled || last.clusterId !== seen.clusterId || BigInt(seen.index) < BigInt(last.index);
