/** PD writes the lines of the etcd inside it in its own format: `[TIME] [LEVEL] [CALLER] ["MESSAGE"] [NAME=VALUE]`. */
import { jsonIn } from "../../../../../base/files/json.ts";

const head = /^\[(\d{4})\/(\d\d)\/(\d\d) ([\d:.]{8,18}) ([+-]\d\d:\d\d)\] \[([A-Z]{4,6})\] \[([^\]]{1,200})\] /;
const part = /\[(?:([\w-]{1,80})=)?("(?:[^"\\]|\\.)*"|[^\]"]*)\]/g;
const mostExamined = 8000;

/** The caller names no package here, so only these fields tell etcd's lines from the program's own. */
const onlyOfEtcd = /\[(?:local-member-id|remote-peer-id|expected-duration|etcd-version)=/;

/** @returns the fields as etcd's JSON has them; undefined for a line of another format, or of the program itself */
export function fieldsInBrackets(line: string): Record<string, unknown> | undefined {
  const [start, year, month, day, time, zone, level = "", caller] = head.exec(line) ?? [];
  if (start === undefined || !onlyOfEtcd.test(line)) return undefined;
  const parts = [...line.slice(start.length, mostExamined).matchAll(part)].map(
    ([, name = "msg", value = ""]): [string, unknown] => [name, value.startsWith('"') ? jsonIn(value) : value],
  );
  // The message is the first part without a name.
  const fields = Object.fromEntries(parts.toReversed());
  return { ...fields, ts: `${year}-${month}-${day}T${time}${zone}`, level: level.toLowerCase(), caller };
}
