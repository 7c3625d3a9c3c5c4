/** Turns conditions into alerts, and changes of alerts into notifications. */
import { hostname } from "node:os";
import { digestOf } from "../../../base/files/digest.ts";
import { printable } from "../../../render/printable.ts";
import type { Notification } from "../memory.ts";
import type { Alert, ClusterState } from "../state.ts";
import { commandOf, conditions, namedCauses } from "./conditions.ts";

/**
 * An alert starts or ends only when its condition has said so for `afterMs` without a break.
 * @param turning since when a condition has contradicted `state.alerts`; kept by the caller, and changed here
 */
export function nextAlerts(state: ClusterState, turning: Map<string, number>, now: number, afterMs: number): Alert[] {
  const before = new Map(turning);
  turning.clear();
  return Object.entries(conditions).flatMap(([kind, condition]) => {
    const { severity, find } = condition;
    const next = commandOf(condition, state);
    const active = state.alerts.filter((alert) => alert.kind === kind);
    const found = find(state, now);
    if (found === undefined) return active;
    const gone = active.map(({ subject }) => [subject, false] as const);
    const findings = new Map([...gone, ...(typeof found === "object" ? found : [["", found] as const])]);
    return [...findings].flatMap(([subject, message]) => {
      const alert = active.find((one) => one.subject === subject);
      if (message === undefined || (message === false && alert === undefined)) return alert ?? [];
      if (message !== false && alert !== undefined) return { ...alert, message, ...namedCauses(kind, subject, state) };
      const since = Math.min(now, before.get(`${kind} ${subject}`) ?? now);
      if (now - since >= afterMs || condition.isOfEvents === true)
        return message === false
          ? []
          : { kind, subject, severity, message, next, since, ...namedCauses(kind, subject, state) };
      turning.set(`${kind} ${subject}`, since);
      return alert ?? [];
    });
  });
}

export const without = (alerts: readonly Alert[], others: readonly Alert[]): Alert[] =>
  alerts.filter(({ kind, subject }) => !others.some((other) => other.kind === kind && other.subject === subject));

/** The alerts about events that have another message than was reported. */
export const withNews = (alerts: readonly Alert[], reported: readonly Alert[]): Alert[] =>
  alerts.filter(
    ({ kind, subject, message }) =>
      conditions[kind]?.isOfEvents === true &&
      reported.some((one) => one.kind === kind && one.subject === subject && one.message !== message),
  );

export function notificationOf(cluster: string, given: Alert, status: Notification["status"]): Notification {
  const { named: _named, ...alert } = given;
  return {
    id: digestOf(JSON.stringify([cluster, alert.kind, alert.subject, alert.since])),
    ...{ status, cluster, ...alert, since: new Date(alert.since).toISOString() },
    ...{ at: new Date().toISOString(), from: hostname() },
    text: printable(
      `[${status === "firing" ? alert.severity : status}] ${cluster}: ${alert.message}`.replace(/\s+/g, " "),
    ).slice(0, 500),
  };
}
