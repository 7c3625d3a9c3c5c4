import { lockHolders as readHolders, stealLock, type HeldLock } from "../run/locking.ts";
import { obtainConsent, type ConsentOptions } from "../run/consent.ts";
import type { Context } from "../connect/context.ts";
import type { JobOptions } from "../run/job.ts";

export interface UnlockOptions extends ConsentOptions, Pick<JobOptions, "onEvent"> {}

/** Who holds the cluster's lock, by host. */
export const lockHolders = (context: Context): Promise<HeldLock[]> => context.inWorld({ observing: true }, readHolders);

/** Abort the run that holds the lock, and release the lock. @returns who held it */
export const unlock = (context: Context, options: UnlockOptions = {}): Promise<HeldLock[]> =>
  context.inWorld({}, async (spec, world) => {
    const holders = await readHolders(spec, world);
    options.onEvent?.({ type: "lock-holders", holders });
    if (holders.length === 0) return holders;
    const text = "Abort this run and release the lock?";
    await obtainConsent(options, { cluster: spec.name, text, plan: undefined, needsName: false });
    await stealLock(world, holders, spec);
    return holders;
  });
