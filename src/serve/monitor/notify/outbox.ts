/** Notifications are stored before they are sent, and removed afterwards: a crash can repeat one, but loses none. */
import type { Alert, PastAlert } from "../state.ts";
import { stateOf } from "../state-of.ts";
import type { Watched } from "../watched.ts";
import { nextAlerts, notificationOf, withNews, without } from "./alerts.ts";
import { causeOf, withCause } from "./causes.ts";
import { conditions } from "./conditions.ts";
import { departureOf } from "./endings.ts";

export { deliver } from "./deliver.ts";

/** For each cluster and channel. */
const mostWaiting = 100;
const mostPast = 50;

/** Updates the alerts, and puts their changes into the outbox. */
export async function raiseAlerts(watched: Watched): Promise<void> {
  const { memory, shared, id } = watched;
  const before = memory.alerts;
  const state = stateOf(watched);
  // An alert outlasts its problem by a while, and keeps its cause meanwhile.
  const isEnding = ({ kind, subject }: Alert): boolean => watched.turning.has(`${kind} ${subject}`);
  memory.alerts = nextAlerts(state, watched.turning, Date.now(), shared.paces.alertAfter).map((alert) =>
    isEnding(alert) ? alert : withCause(alert, causeOf(alert, state)),
  );
  // Events are in the log already, and in their incident.
  const isOfState = ({ kind }: Alert): boolean => conditions[kind]?.isOfEvents !== true;
  for (const { severity, message, next } of without(memory.alerts, before).filter(isOfState))
    watched.log(severity === "critical" ? "error" : "warn", `${message}; next: ${next}`);
  const resolved = without(before, memory.alerts).filter(isOfState);
  const departure = (alert: Alert): string | undefined => departureOf(alert, state, memory.healing?.actions ?? []);
  const atEnd = (alert: Alert): Alert => ({ ...alert, message: departure(alert) ?? alert.message });
  for (const { message } of resolved.map(atEnd)) watched.log("info", `resolved: ${message}`);
  if (resolved.length > 0)
    memory.pastAlerts = [
      ...resolved.map((alert) => pastAlertOf(alert, departure(alert))),
      ...(memory.pastAlerts ?? []),
    ].slice(0, mostPast);
  if (!watched.ownsMemory) return;
  // A process that has gone on standby still reports the end of what it has reported.
  const news = [...without(memory.alerts, memory.reported), ...withNews(memory.alerts, memory.reported)];
  const started = watched.duty?.role === "standby" ? [] : news;
  const ended = without(memory.reported, memory.alerts);
  if (started.length + ended.length === 0) return;
  memory.reported = [...without(memory.reported, [...ended, ...started]), ...started];
  const notifications = [
    ...ended.map((alert) => notificationOf(id, atEnd(alert), "resolved")),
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

function pastAlertOf(alert: Alert, departure: string | undefined): PastAlert {
  const { kind, subject, severity, since, cause: last, incidentCause } = alert;
  const message = departure === undefined ? alert.message : `${alert.message}; ${departure}`;
  const cause = incidentCause ?? last;
  const short = cause && { what: cause.what, certainty: cause.certainty };
  const isCauseNamed = cause !== undefined && alert.named?.includes(cause.id) === true;
  return {
    kind,
    subject,
    severity,
    message,
    since,
    until: Date.now(),
    cause: short,
    ...(isCauseNamed && { isCauseNamed }),
  };
}
