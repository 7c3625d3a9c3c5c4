/** Notifications are stored before they are sent, and removed afterwards: a crash can repeat one, but loses none. */
import { messageOf } from "../problems.js";
import { stateOf } from "../state-of.js";
import type { Watched } from "../watched.js";
import { nextAlerts, notificationOf, without } from "./alerts.js";
import type { Channel } from "./channels.js";

/** For each cluster and channel. */
const mostWaiting = 100;

/** Updates the alerts, and puts their changes into the outbox. */
export async function raiseAlerts(watched: Watched): Promise<void> {
  const { memory, shared, id } = watched;
  const before = memory.alerts;
  memory.alerts = nextAlerts(stateOf(watched), watched.turning, Date.now(), shared.paces.alertAfter);
  for (const { severity, message, next } of without(memory.alerts, before))
    watched.log(severity === "critical" ? "error" : "warn", `${message}; next: ${next}`);
  for (const { message } of without(before, memory.alerts)) watched.log("info", `resolved: ${message}`);
  if (!watched.ownsMemory) return;
  // A process that has gone on standby still reports the end of what it has reported.
  const started = watched.duty?.role === "standby" ? [] : without(memory.alerts, memory.reported);
  const ended = without(memory.reported, memory.alerts);
  if (started.length + ended.length === 0) return;
  memory.reported = [...without(memory.reported, ended), ...started];
  const notifications = [
    ...ended.map((alert) => notificationOf(id, alert, "resolved")),
    ...started.map((alert) => notificationOf(id, alert, "firing")),
  ];
  memory.outbox = shared.channels.flatMap(({ key: channel, name }) => {
    const waiting = memory.outbox.filter((entry) => entry.channel === channel);
    waiting.push(...notifications.map((notification) => ({ channel, notification })));
    if (waiting.length > mostWaiting) watched.log("error", `dropped the oldest notifications for ${name}`);
    return waiting.slice(-mostWaiting);
  });
  await watched.save();
  watched.wake(...shared.channels.map(({ key }) => key));
}

/** Sends in order. @throws Error at the first notification that is not accepted, which stays in the outbox */
export async function deliver(watched: Watched, channel: Channel): Promise<void> {
  if (!watched.ownsMemory) return;
  const waiting = watched.memory.outbox.filter((one) => one.channel === channel.key);
  // After a crash, the end of an alert is reported only if its start was stored.
  await watched.finishSaving();
  for (const entry of waiting) {
    if (watched.signal.aborted) return;
    await channel.send(entry.notification).catch((cause: unknown) => {
      throw new Error(`${channel.name} did not accept a notification, which will be sent again: ${messageOf(cause)}`, {
        cause,
      });
    });
    watched.memory.outbox = watched.memory.outbox.filter((one) => one !== entry);
    await watched.save();
  }
}
