/** Whether a revision deletes a key and writes it again. Only a watch shows both changes. */
import { asEtcdError, EtcdError } from "../cluster.ts";
import { Event_EventType } from "../proto/kv.ts";
import type { Event, KeyClient } from "./api.ts";
import { isTooLarge } from "./error-names.ts";

/** @throws EtcdError, also when the revision is compacted, or when the login may not read all keys */
export async function rewritesKeysAt(client: KeyClient, revision: bigint, deadline: number): Promise<boolean> {
  const signal = AbortSignal.timeout(deadline);
  // Fragments are slow for many small changes, such as the deletion of a whole prefix.
  const events = await changesAt(client, revision, false, signal).catch((error: unknown) => {
    if (!isTooLarge(asEtcdError(error))) throw error;
    return changesAt(client, revision, true, signal);
  });
  return isRewrite(events);
}

/** @param events of one revision, in their order */
export function isRewrite(events: readonly Event[]): boolean {
  const deleted = new Set<string>();
  for (const { type, kv } of events) {
    const key = Buffer.from(kv?.key ?? []).toString("latin1");
    if (type === Event_EventType.DELETE) deleted.add(key);
    else if (deleted.has(key)) return true;
  }
  return false;
}

async function changesAt(
  client: KeyClient,
  revision: bigint,
  fragment: boolean,
  signal: AbortSignal,
): Promise<readonly Event[]> {
  const onInterruption = (error: EtcdError): never => {
    throw error;
  };
  const options = { rangeEnd: "\0", startRevision: revision, requireLeader: false, fragment, signal, onInterruption };
  for await (const { events } of client.watch("\0", options))
    if (events.length > 0) return events.filter(({ kv }) => kv?.modRevision === revision);
  throw new EtcdError("deadline", `the changes of revision ${revision} did not arrive in time`);
}
