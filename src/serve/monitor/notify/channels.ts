/** The ways to send a notification. */
import type { Notification } from "../memory.ts";
import type { MonitorOptions } from "../monitor.ts";
import { pacesOf } from "../settings.ts";
import { mailText } from "./mail.ts";
import { feed } from "./feed.ts";
import { webhookChannels } from "./webhooks.ts";

export interface Channel {
  /** Identifies it in the outbox. Like `name`, it lacks the path of a URL, which is often a secret. */
  readonly key: string;
  readonly name: string;
  /** @throws Error when the receiver did not accept it */
  send(notification: Notification): Promise<void>;
  /** For a receiver that forgets alerts: sends those of a cluster again, when that is due. @throws Error */
  renew?(cluster: string, firing: readonly Notification[]): Promise<void>;
}

export function channelsOf(options: Pick<MonitorOptions, "settings" | "cwd" | "env">): Channel[] {
  const { webhooks = [], command, mail = [], from, sendmail = "/usr/sbin/sendmail" } = options.settings.notify ?? {};
  const channels = webhookChannels(webhooks, options.env, pacesOf(options.settings).renewAlerts);
  const program = (key: string, argv: readonly string[], input: (notification: Notification) => string): void =>
    void channels.push({ key, name: argv[0] ?? key, send: (one) => feed(argv, input(one), options) });
  if (command !== undefined) program("command", command, (one) => `${JSON.stringify(one)}\n`);
  if (mail.length > 0) program("mail", [sendmail, "-i", "--", ...mail], (one) => mailText(one, mail, from));
  return channels;
}
