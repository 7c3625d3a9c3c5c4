/** Sends what waits in the outbox for one channel. */
import type { Memory } from "../memory.ts";
import { messageOf } from "../problems.ts";
import type { Watched } from "../watched.ts";
import { notificationOf, without } from "./alerts.ts";
import type { Channel } from "./channels.ts";
import { isRefusal } from "../../../adapters/http/notify.ts";

type Entry = Memory["outbox"][number];

/**
 * Sends in order, but a message that is refused holds up no later one. While all are refused, as with a wrong token,
 * all stay in the outbox.
 * @throws Error when a notification was not accepted, and stays in the outbox
 */
export async function deliver(watched: Watched, channel: Channel): Promise<void> {
  if (!watched.ownsMemory) return;
  const waiting = watched.memory.outbox.filter((one) => one.channel === channel.key);
  // After a crash, the end of an alert is reported only if its start was stored.
  await watched.finishSaving();
  const refused: Entry[] = [];
  let refusal: unknown;
  for (const entry of waiting) {
    if (watched.signal.aborted) return;
    refusal = await offer(channel, entry);
    if (refusal !== undefined) refused.push(entry);
    else await settle(watched, channel, entry, refused.splice(0));
  }
  if (refusal === undefined) return renew(watched, channel);
  await renew(watched, channel).catch(() => undefined);
  throw notAccepted(channel, refusal);
}

/** @returns the refusal, or undefined when it was accepted @throws Error when the receiver cannot take it now */
const offer = (channel: Channel, { notification }: Entry): Promise<unknown> =>
  channel.send(notification).catch((cause: unknown) => {
    if (isRefusal(cause)) return cause;
    throw notAccepted(channel, cause);
  });

const notAccepted = ({ name }: Channel, cause: unknown): Error =>
  new Error(`${name} did not accept a notification, which will be sent again: ${messageOf(cause)}`, { cause });

/** The receiver works, so the messages that it has refused before this one get a last try. */
async function settle(watched: Watched, channel: Channel, accepted: Entry, refused: readonly Entry[]): Promise<void> {
  // A start that arrived after its end would never end.
  const overtaken = refused.filter(({ notification }) => notification.id === accepted.notification.id);
  await remove(watched, [accepted, ...overtaken]);
  for (const entry of overtaken) logDropped(watched, channel, entry);
  for (const entry of refused.filter((one) => !overtaken.includes(one))) {
    if (watched.signal.aborted) return;
    if ((await offer(channel, entry)) !== undefined) logDropped(watched, channel, entry);
    await remove(watched, [entry]);
  }
}

const logDropped = (watched: Watched, { name }: Channel, { notification }: Entry): void =>
  watched.log("error", `dropped a notification that ${name} refused, while it accepts others: ${notification.text}`);

async function remove(watched: Watched, entries: readonly Entry[]): Promise<void> {
  watched.memory.outbox = watched.memory.outbox.filter((one) => !entries.includes(one));
  await watched.save();
}

async function renew({ id, memory, signal }: Watched, channel: Channel): Promise<void> {
  if (channel.renew === undefined || signal.aborted) return;
  const unreported = without(memory.alerts, memory.reported);
  const firing = without(memory.alerts, unreported).map((alert) => notificationOf(id, alert, "firing"));
  await channel.renew(id, firing).catch((cause: unknown) => {
    throw new Error(`${channel.name} did not accept the alerts that still fire: ${messageOf(cause)}`, { cause });
  });
}
