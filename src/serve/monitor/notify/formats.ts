/** The bodies that receivers of webhooks expect. Pure. */
import type { Notification } from "../memory.ts";
import { causeLines } from "./cause-lines.ts";

/** For an incoming webhook. Slack reads `<…>` as a link or a mention even without its markup. */
export function slackMessage(notification: Notification): object {
  const text = linesOf(notification).join("\n");
  return { text: text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;"), mrkdwn: false };
}

/** An Adaptive Card for the webhook of a workflow. Unlike a TextBlock, a TextRun is not read as Markdown. */
export function teamsMessage(notification: Notification): object {
  const color = notification.status === "resolved" ? "good" : teamsColors[notification.severity];
  const body = linesOf(notification).map((text, index) => ({
    type: "RichTextBlock",
    inlines: [{ type: "TextRun", text, ...(index === 0 && { weight: "bolder", color }) }],
  }));
  const content = { type: "AdaptiveCard", version: "1.2", body };
  return { type: "message", attachments: [{ contentType: "application/vnd.microsoft.card.adaptive", content }] };
}

const teamsColors = { critical: "attention", warning: "warning" } as const;

function linesOf(notification: Notification): string[] {
  const { status, text, next } = notification;
  return status === "firing" ? [text, ...causeLines(notification), `Next: ${next}`] : [text];
}

/** For the Events API v2. The start and the end of a problem have the same ID. */
export function pagerDutyEvent(notification: Notification, routingKey: string): object {
  const { id, status, cluster, kind, subject, severity, message, next, since, from, text, cause } = notification;
  if (status === "resolved") return { routing_key: routingKey, event_action: "resolve", dedup_key: id };
  return {
    routing_key: routingKey,
    event_action: "trigger",
    dedup_key: id,
    client: "quorate",
    payload: {
      summary: text,
      source: cluster,
      severity,
      timestamp: since,
      class: kind,
      ...(subject !== "" && { component: subject }),
      custom_details: { message, next, from, ...(cause && { cause }) },
    },
  };
}

/**
 * For the API v2. The labels identify an alert, so they have nothing that changes or that depends on the sender.
 * @param expiresAt when Alertmanager ends a firing alert, unless it is sent again
 */
export function alertmanagerAlert(notification: Notification, expiresAt: number): object {
  const { status, cluster, kind, subject, severity, message, next, since, at, from } = notification;
  const end = status === "firing" ? expiresAt : Date.parse(at);
  const cause = causeLines(notification).join("\n");
  return {
    labels: { alertname: kind, source: "quorate", cluster, severity, ...(subject !== "" && { subject }) },
    annotations: { summary: message, next, from, ...(cause && { cause }) },
    startsAt: since,
    // The clock may have been set back, and an end before the start is refused.
    endsAt: new Date(Math.max(end, Date.parse(since))).toISOString(),
  };
}
