/** The shape of `backup` in the cluster file. */
import * as z from "zod/mini";
import { isZone } from "../time-zone.ts";
import { choice, listOf, one, optional, several, text } from "./fields.ts";

const perPeriod = (periods: string) =>
  text("count", `Keep the newest backup of each of the last N ${periods} that have one.`);

const keep = z.strictObject({
  last: text("count", "Keep the newest N backups."),
  hourly: perPeriod("hours"),
  daily: perPeriod("days"),
  weekly: perPeriod("weeks"),
  monthly: perPeriod("months"),
  yearly: perPeriod("years"),
});

const location = z.strictObject({
  url: one("path", "The directory or URL of this location."),
  keep: optional(keep, "Retention in this location, in place of `backup.keep`."),
});

export const backupShape = z.strictObject({
  to: optional(
    several(z.union([one("path", ""), location])),
    "Backup locations, each of which gets every backup: a directory, `ssh://USER@HOST/DIRECTORY` or `s3://BUCKET/PREFIX`. Default: `backups` in the state directory.",
  ),
  every: text("duration", "Time between backups, for example `1h`. Default: no schedule."),
  at: text("text", 'When backups are due, in place of `every`: `02:00`, or a cron expression such as `"0 2 * * *"`.'),
  zone: optional(
    z.string().check(z.refine(isZone, "a time zone, for example Asia/Tokyo")),
    "Time zone of `at` and of the periods of `keep`, for example `Asia/Tokyo`. Default: UTC.",
  ),
  ping: optional(
    one("text", "").check(z.meta({ writeOnly: true })),
    "A secret URL that is requested after each scheduled run that leaves a current, good backup. Default: none.",
  ),
  verify: text("flag", "Test the restore of each new backup in a throw-away etcd. Default: true."),
  "verify-every": text("duration", "Test the newest backup again when its test restore is this old. Default: never."),
  "rehearse-every": text(
    "duration",
    "Time between two rehearsals of a restore by `quorate serve`, at least 1m. Default: none.",
  ),
  archive: text("flag", "Let `quorate serve` archive every change between backups. Default: false."),
  keep: optional(keep, "Retention: with each backup, remove those that no rule and no pin keeps. Default: keep all."),
  compress: choice(["gzip", "none"], "Compression. Default: `gzip`."),
  encrypt: optional(
    z.strictObject({
      recipients: z.optional(listOf("text", "Public age keys (`age1…`) whose owners can decrypt.")),
      identity: text("path", "An age identity file that decrypts. Needed only to read earlier backups."),
      "passphrase-file": text("path", "A file with a passphrase in its first line, instead of recipients."),
    }),
    "Encryption in the age format. Default: none.",
  ),
  "ca-key": text("flag", "Store the CA's private key in each backup. Needs `encrypt`. Default: false."),
  "control-plane": text(
    "flag",
    "With `hosts: kubeadm`: store the CAs and the encryption configuration in each backup, so that a restore works on new hosts. Needs `encrypt`. Default: false.",
  ),
  trust: z.optional(
    listOf("path", "Files with the public signing keys of other operators whose backups are accepted."),
  ),
  timeout: text("duration", "Time without progress after which a backup location counts as unreachable. Default: 2m."),
});
