/** Node accepts some abbreviations as time zones, and seldom for the place that is meant: BST is Bangladesh. */
import type { Connection } from "../connection.ts";
import type { Problem } from "../problem.ts";

/** These have one meaning, and follow its daylight saving time. */
const unambiguous = new Set(["UTC", "UCT", "GMT", "CET", "EET", "MET", "WET", "JST", "PRC", "ROC", "ROK"]);

export function timeZoneWarnings(cluster: Pick<Connection, "backup" | "maintenance">): Problem[] {
  return (["backup", "maintenance"] as const).flatMap((section): Problem[] => {
    const timeZone = cluster[section]?.zone ?? "UTC";
    if (!/^[a-z]{3}$/i.test(timeZone) || unambiguous.has(timeZone.toUpperCase())) return [];
    const place = new Intl.DateTimeFormat("en-US", { timeZone }).resolvedOptions().timeZone;
    const meaning = place.includes("/") ? place : "a zone without daylight saving time";
    return [
      {
        code: "E_SPEC",
        severity: "warning",
        path: [section, "zone"],
        message: `the abbreviation ${timeZone} is read as ${meaning}`,
        next: "name the zone by its region and city, such as Europe/London",
      },
    ];
  });
}
