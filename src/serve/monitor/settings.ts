/** The monitor's part of the configuration file of `quorate serve`. Every value is text, as in a cluster file. */
import * as z from "zod/mini";
import { parseDuration } from "../../cluster-file/quantities.ts";
import { listOf, optional, several, text } from "../../cluster-file/shape/fields.ts";
import { httpUrl, webhooks } from "./notify/webhook-settings.ts";

const mailAddress = z.string().check(z.regex(/^\w[\w.+=-]*(@[\w.-]+)?$/, "an e-mail address"));

export const monitorSettings = z.strictObject({
  clusters: z.optional(listOf("path", "Cluster files, or directories of them. Default: `cluster.yaml`.")),
  pace: optional(
    z.strictObject({
      api: text("duration", "The members' API, the cluster file and the journal. Default: 5s."),
      hosts: text("duration", "Hosts, certificates, advice, the plan and the backup locations. Default: 3m."),
      hashes: text("duration", "Comparison of the members' data, for which each reads its database. Default: 1h."),
      standby: text("duration", "Check which `quorate serve` is the active one. Default: 30s."),
    }),
    "How often each cluster is observed.",
  ),
  "plan-overdue": text("duration", "How long a cluster may differ from its file without an alert. Default: 1h."),
  notify: optional(
    z.strictObject({
      webhooks: optional(webhooks, "URLs that get each notification by POST, or mappings with `url` and `format`."),
      command: optional(
        listOf("text", "").check(z.refine((words) => words.length > 0, "a program and its arguments")),
        "A program and its arguments. It gets the JSON on its standard input.",
      ),
      mail: optional(several(mailAddress), "Addresses that get an e-mail through sendmail."),
      from: optional(mailAddress, "Sender of the e-mails. Default: that of sendmail."),
      sendmail: text("path", "Default: `/usr/sbin/sendmail`."),
      after: text("duration", "How long a problem, or its end, must last before it is reported. Default: 30s."),
      ping: optional(httpUrl, "Dead man's switch: this URL is requested as long as observing and notifying work."),
      "ping-every": text("duration", "Default: 1m."),
    }),
    "Who is notified of problems and of their end.",
  ),
});

export type MonitorSettings = z.output<typeof monitorSettings>;

/** The durations of the settings in milliseconds, with their defaults. None is below 100, so that no loop spins. */
export function pacesOf({ pace, notify, "plan-overdue": overdue }: MonitorSettings) {
  const ms = (duration: string): number => Math.max(100, parseDuration(duration) ?? 0);
  return {
    api: ms(pace?.api ?? "5s"),
    clues: 3 * ms(pace?.api ?? "5s"),
    metrics: 3 * ms(pace?.api ?? "5s"),
    examinations: 6 * ms(pace?.api ?? "5s"),
    hosts: ms(pace?.hosts ?? "3m"),
    backups: ms(pace?.hosts ?? "3m"),
    hashes: ms(pace?.hashes ?? "1h"),
    standby: ms(pace?.standby ?? "30s"),
    planOverdue: ms(overdue ?? "1h"),
    alertAfter: ms(notify?.after ?? "30s"),
    renewAlerts: 12 * ms(pace?.api ?? "5s"),
    ping: ms(notify?.["ping-every"] ?? "1m"),
  };
}

export type Paces = ReturnType<typeof pacesOf>;
