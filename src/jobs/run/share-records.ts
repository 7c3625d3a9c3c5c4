/** Changes of the records that need no plan, and their way to the hosts. */
import { randomUUID } from "node:crypto";
import { withHostClocks } from "../../adapters/pki/host-clocks.ts";
import { recordAccess } from "../../adapters/records/shared/cache.ts";
import { watchIssuing } from "../../adapters/records/shared/note-issued.ts";
import type { AccessEntry } from "../../adapters/records/shared/shared-records.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { sharesRecords } from "../../cluster-file/local-cluster.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { pullRecords, pushRecords } from "../../engine/apply/exchange-records.ts";
import { holderOf, takeLock } from "../../engine/apply/lock.ts";
import { actorOf } from "../../world/actor.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { Context } from "../connect/context.ts";
import { whileLocked } from "./locking.ts";
import { demandPresentCa } from "./missed-ca-change.ts";

export type AccessNote = Omit<AccessEntry, "at" | "operator" | "machine">;

/** These commands work without the hosts, so they do not wait long for them. */
const connectSeconds = 5;
/** Another operator's run usually ends within this time. */
const lockWaitMs = 60_000;
const lockPauseMs = 1_000;

export function noteAccess(spec: Spec, now: number, notes: readonly AccessNote[]): Promise<void> {
  const by = { at: new Date(now).toISOString(), ...actorOf(spec) };
  return recordAccess(
    spec,
    notes.map((note) => ({ ...note, ...by })),
  );
}

/**
 * Calls `work` under the lock, on current records, and stores them on the hosts however it ends.
 * @throws QuorateError E_LOCKED, E_TRUST_REPLACED, and what `work` throws
 */
export function changeTrust<T>(site: HostSite, command: string, work: () => Promise<T>): Promise<T> {
  return whileLocked(site.spec, site.world, command, async (locked) => {
    await pullRecords(site, locked);
    demandPresentCa(site.world);
    return withHostClocks(site.world.hostClocks, work).finally(() => pushRecords(site, locked));
  });
}

/**
 * Stores what the hosts that have answered the last pull lack. Where they lack nothing, it takes no lock.
 * @returns why the hosts still lack something; undefined when they do not
 */
export async function shareRecords(site: HostSite, command: string, waitMs = 0): Promise<string | undefined> {
  const { spec, world } = site;
  const { shared, clock } = world;
  if (shared === undefined || (await world.ledger.formed()) === undefined) return undefined;
  const names = shared.answering();
  if (names.length === 0) return "no host answers";
  const behind = await shared.behind();
  if (behind === undefined) return "the hosts would not accept its signature";
  if (behind.length === 0) return undefined;
  const until = clock.elapsed() + waitMs;
  for (;;) {
    try {
      const holder = holderOf(command, randomUUID(), clock.now(), spec);
      const lock = await takeLock(
        names.map((name) => world.host(name)),
        holder,
        { writesOn: () => false },
      );
      const locked = names.filter((name) => !lock.unwritable.includes(name));
      await pullRecords(site, names)
        .then(() => pushRecords(site, locked))
        .finally(() => lock.release());
      return undefined;
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error;
      if (error.code !== "E_LOCKED" || clock.elapsed() >= until) return error.message;
      await clock.sleep(lockPauseMs);
    }
  }
}

export interface Sharing<T> {
  /** The CA signs something, so one that the members have left is refused. */
  readonly signs?: boolean;
  /** What the access log gets, besides the certificates that were issued. */
  readonly notes?: (result: T) => readonly AccessNote[];
}

/** Calls `work` on current records, and then stores them on the hosts. It needs neither the lock nor a host. */
export async function withSharedRecords<T>(context: Context, sharing: Sharing<T>, work: () => Promise<T>): Promise<T> {
  const ofFile = await context.readSpec();
  async function noted(): Promise<T> {
    const noteIssued = await watchIssuing(ofFile, actorOf(ofFile));
    const result = await work().finally(() => noteIssued(Date.now()));
    await noteAccess(ofFile, Date.now(), sharing.notes?.(result) ?? []);
    return result;
  }
  if (!sharesRecords(ofFile) && sharing.signs !== true) return noted();
  return context.inWorld({ observing: true, connectSeconds }, async (spec, world) => {
    const site = { spec, world };
    if ((await world.ledger.formed()) !== undefined) await pullRecords(site);
    if (sharing.signs === true) demandPresentCa(world);
    // Hosts that have not answered are not waited for again.
    if (world.shared?.answering().length === 0) world.hostClocks?.note({});
    const result = await withHostClocks(world.hostClocks, noted);
    const why = await shareRecords(site, context.command, lockWaitMs);
    if (why !== undefined)
      context.options.warn?.(
        `only this machine has a record of this so far (${why}); ${quorateText(spec, "up")} shares it`,
      );
    return result;
  });
}
