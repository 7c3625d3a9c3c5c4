import type { LineFacts, LogLine, LogPattern } from "../pattern.ts";
import { textOf } from "./peer-failure.ts";

const ifAboutSpace = ({ message, fields }: LogLine): LineFacts | undefined =>
  fields["alarm"] === "NOSPACE" || message.includes("NOSPACE") ? {} : undefined;

/** The health check says the same in a different field in each version. */
export const ifUnhealthyFor =
  (alarm: string) =>
  ({ message, fields }: LogLine): LineFacts | undefined =>
    [message, fields["alarm"], fields["reason"], fields["output"]].some((text) => textOf(text).includes(alarm))
      ? {}
      : undefined;

/** `raisers` are the IDs of the members whose alarms are armed, and `bytes` is the size of this member's own file. */
function statusOfK3s({ message }: LogLine): LineFacts {
  const alarms = [...message.matchAll(/memberID:(\d{1,20}) +alarm:NOSPACE/g)];
  const raisers = alarms.map(([, id = "0"]) => BigInt(id).toString(16)).join(" ");
  const bytes = /using \d+ of (\d+) bytes/.exec(message)?.[1];
  return { fields: { raisers, ...(bytes !== undefined && { bytes }) } };
}

export const healthTexts: readonly string[] = ["/health ", "Health check error"];

export const spacePatterns: readonly LogPattern[] = [
  {
    kind: "space-alarm",
    texts: ["alarm raised", "alarm NOSPACE raised"],
    label: "alarm NOSPACE raised",
    read: ifAboutSpace,
  },
  {
    kind: "space-alarm",
    texts: ["exceeded backend quota"],
    label: "alarm NOSPACE raised",
  },
  {
    kind: "space-alarm",
    texts: ["database space exceeded", "etcdserver: no space"],
    isGeneral: true,
    isOfOthers: true,
  },
  // k3s quotes the errors of the member's status.
  { kind: "space-alarm", texts: ["alarm:NOSPACE ]"], isOfOthers: true, read: statusOfK3s },
  { kind: "space-alarm", texts: healthTexts, read: ifUnhealthyFor("NOSPACE") },
  {
    kind: "space-disarmed",
    texts: ["alarm disarmed"],
    label: "alarm NOSPACE disarmed",
    read: ifAboutSpace,
  },
  {
    kind: "no-space",
    texts: ["no space left on device", "disk quota exceeded"],
    label: "no space left on device",
    isGeneral: true,
    read: ({ message, fields }) => {
      const [error] = /(?:\w+ \S+: )?(?:no space left on device|disk quota exceeded)/.exec(
        typeof fields["error"] === "string" ? `${fields["error"]} ${message}` : message,
      ) ?? [""];
      return { fields: { error } };
    },
  },
];
