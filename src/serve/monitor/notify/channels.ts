/** The ways to send a notification. */
import { digestOf } from "../../../base/files/digest.js";
import type { Notification } from "../memory.js";
import type { MonitorOptions } from "../monitor.js";
import { mailText } from "./mail.js";
import { feed, requestUrl } from "./send.js";

export interface Channel {
  /** Identifies it in the outbox. Like `name`, it lacks the path of a URL, which is often a secret. */
  readonly key: string;
  readonly name: string;
  /** @throws Error when the receiver did not accept it */
  send(notification: Notification): Promise<void>;
}

export function channelsOf(options: Pick<MonitorOptions, "settings" | "cwd" | "env">): Channel[] {
  const { webhooks = [], command, mail = [], from, sendmail = "/usr/sbin/sendmail" } = options.settings.notify ?? {};
  const channels = [...new Set(webhooks)].map((url): Channel => ({
    key: digestOf(url),
    name: `the webhook at ${new URL(url).host}`,
    send: (notification) => requestUrl(url, options.env, JSON.stringify(notification)),
  }));
  const program = (key: string, argv: readonly string[], input: (notification: Notification) => string): void =>
    void channels.push({ key, name: argv[0] ?? key, send: (one) => feed(argv, input(one), options) });
  if (command !== undefined) program("command", command, (one) => `${JSON.stringify(one)}\n`);
  if (mail.length > 0) program("mail", [sendmail, "-i", "--", ...mail], (one) => mailText(one, mail, from));
  return channels;
}
