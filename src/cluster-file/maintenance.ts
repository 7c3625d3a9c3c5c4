/** The section `maintenance` of the cluster file. */
import * as z from "zod/mini";
import { optional, text } from "./shape/fields.js";

export interface MaintenanceSpec {
  /** Matches `windowPattern`; undefined: any time. */
  readonly window: string | undefined;
  readonly zone: string;
  readonly renew: boolean;
}

export const weekdays = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];

const day = `(?:${weekdays.join("|")})`;
const days = `${day}(?:-${day})?`;
const time = "((?:[01]\\d|2[0-3]):[0-5]\\d)";
/** Groups: the days, the start and the end. */
export const windowPattern = new RegExp(`^(?:(${days}(?:,${days})*) )?${time}-${time}$`);

export const maintenanceShape = z.strictObject({
  window: optional(
    z.string().check(z.regex(windowPattern, "days and times, for example Sat,Sun 02:00-04:00 or Mon-Fri 23:00-01:00")),
    "When scheduled drills and renewals may start, for example `Sat,Sun 02:00-04:00`. Default: at any time.",
  ),
  zone: optional(
    z.string().check(z.refine(isZone, "a time zone, for example Asia/Tokyo")),
    "Time zone of the window, for example `Asia/Tokyo`. Default: UTC.",
  ),
  renew: text("flag", "Renew certificates that are due, as `quorate certs renew` does. Default: false."),
});

export const resolveMaintenance = (written: z.input<typeof maintenanceShape>): MaintenanceSpec => ({
  window: written.window,
  zone: written.zone ?? "UTC",
  renew: written.renew === "true",
});

function isZone(timeZone: string): boolean {
  try {
    return new Intl.DateTimeFormat("en-US", { timeZone }).resolvedOptions().timeZone !== "";
  } catch {
    return false;
  }
}
