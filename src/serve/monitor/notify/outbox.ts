/** Notifications are stored before they are sent, and removed afterwards: a crash can repeat one, but loses none. */
import { stateOf } from "../state-of.js";
import type { Watched } from "../watched.js";
import { nextAlerts, notificationOf, without } from "./alerts.js";

export { deliver } from "./deliver.js";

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
