/** Webhooks as channels, each with its format and headers. */
import type { Environment } from "../../../adapters/http/proxies.ts";
import { digestOf } from "../../../base/files/digest.ts";
import { milliseconds } from "../../../base/time/monotonic.ts";
import type { Notification } from "../memory.ts";
import type { Channel } from "./channels.ts";
import { alertmanagerAlert, pagerDutyEvent, slackMessage, teamsMessage } from "./formats.ts";
import { requestUrl } from "../../../adapters/http/notify.ts";
import type { Webhook } from "./webhook-settings.ts";

/** An alert outlasts this many renewals that do not arrive, as during a restart of `quorate serve`. */
const renewalsToMiss = 15;

/** @param renewMs how often Alertmanager gets the alerts that still fire */
export function webhookChannels(listed: readonly (string | Webhook)[], env: Environment, renewMs: number): Channel[] {
  const written = listed.map((entry): Webhook => (typeof entry === "string" ? { url: entry } : entry));
  const webhooks = [...new Map(written.map((webhook) => [JSON.stringify(webhook), webhook])).values()];
  return webhooks.map((webhook, index): Channel => {
    const earlier = webhooks.slice(0, index).filter(({ url }) => url === webhook.url).length;
    return {
      // Messages that wait are still sent after a header, a key or the format was corrected.
      key: digestOf(earlier === 0 ? webhook.url : `${webhook.url} ${earlier}`),
      name: `the webhook at ${new URL(webhook.url).host}`,
      ...senderOf(webhook, env, renewMs),
    };
  });
}

type Sender = Pick<Channel, "send" | "renew">;

function senderOf(webhook: Webhook, env: Environment, renewMs: number): Sender {
  const { url, format = "json", headers, "routing-key": routingKey = "" } = webhook;
  const post = (body: object, to = url): Promise<void> => requestUrl(to, env, JSON.stringify(body), headers);
  switch (format) {
    case "json":
      return { send: (notification) => post(notification) };
    case "slack":
      return { send: (notification) => post(slackMessage(notification)) };
    case "teams":
      return { send: (notification) => post(teamsMessage(notification)) };
    case "pagerduty":
      return { send: (notification) => post(pagerDutyEvent(notification, routingKey)) };
    case "alertmanager":
      return alertmanagerSender((alerts) => post(alerts, alertsUrl(url)), renewMs);
  }
}

/** Alertmanager ends an alert that is not sent again, and forgets all alerts when it restarts. */
function alertmanagerSender(post: (alerts: object) => Promise<void>, renewMs: number): Sender {
  const renewedAt = new Map<string, number>();
  const sendAll = (notifications: readonly Notification[]): Promise<void> =>
    post(notifications.map((one) => alertmanagerAlert(one, Date.now() + renewalsToMiss * renewMs)));
  return {
    send: (notification) => sendAll([notification]),
    async renew(cluster, firing) {
      if (firing.length === 0 || milliseconds() - (renewedAt.get(cluster) ?? -Infinity) < renewMs) return;
      await sendAll(firing);
      renewedAt.set(cluster, milliseconds());
    },
  };
}

function alertsUrl(written: string): string {
  const url = new URL(written);
  if (url.pathname === "/") url.pathname = "/api/v2/alerts";
  return url.href;
}
