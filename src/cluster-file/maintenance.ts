/** The section `maintenance` of the cluster file. */
import * as z from "zod/mini";
import type { Connection } from "./connection.ts";
import { optional, text } from "./shape/fields.ts";
import { isZone } from "./time-zone.ts";
import { mayEndInAfternoon, windowPattern, windowText } from "./window.ts";

export interface MaintenanceSpec {
  /** Matches `windowPattern`; undefined: any time. */
  readonly window: string | undefined;
  readonly zone: string;
  readonly renew: boolean;
}

export const maintenanceShape = z.strictObject({
  window: optional(
    z.string().check(
      z.regex(windowPattern, "days and times, for example Sat,Sun 02:00-04:00 or Mon-Fri 23:00-01:00"),
      z.refine(
        (written) => !mayEndInAfternoon(written),
        "an end with two digits, such as 05:00 or 17:00: this could be either",
      ),
      z.overwrite(windowText),
    ),
    "When scheduled drills, rehearsals and renewals may start, such as `Sat,Sun 02:00-04:00`. Default: always.",
  ),
  zone: optional(
    z.string().check(z.refine(isZone, "a time zone, for example Asia/Tokyo")),
    "Time zone of the window, for example `Asia/Tokyo`. Default: UTC.",
  ),
  renew: text(
    "flag",
    "Renew certificates that are due, as `quorate certs renew` does. Default: true under `heal: on`, else false.",
  ),
});

export const resolveMaintenance = (written: z.output<typeof maintenanceShape>, heals: boolean): MaintenanceSpec => ({
  window: written.window,
  zone: written.zone ?? "UTC",
  renew: written.renew === undefined ? heals : written.renew === "true",
});

export const renews = ({ maintenance, heal }: Pick<Connection, "maintenance" | "heal">): boolean =>
  maintenance?.renew ?? heal?.mode === "on";
