/** Time zones by their IANA names, as Node knows them. */

const minuteMs = 60_000;
const formats = new Map<string, Intl.DateTimeFormat>();

export function isZone(timeZone: string): boolean {
  try {
    return new Intl.DateTimeFormat("en-US", { timeZone }).resolvedOptions().timeZone !== "";
  } catch {
    return false;
  }
}

/** @returns the milliseconds by which the zone's clocks are ahead of UTC at that time */
export function offsetAt(at: number, timeZone: string): number {
  if (timeZone === "UTC") return 0;
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat("en-US", { timeZone, timeZoneName: "longOffset" });
  formats.set(timeZone, format);
  const [, sign, hours = "0", minutes = "0"] = /GMT([+-])(\d\d):(\d\d)/.exec(format.format(at)) ?? [];
  return (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * minuteMs;
}

/** Such as "2027-01-02 02:00 Asia/Tokyo". */
export const timeInZone = (at: number, zone = "UTC"): string =>
  `${new Date(at + offsetAt(at, zone)).toISOString().slice(0, 16).replace("T", " ")} ${zone}`;
