/** Hides the names of keys in a log's evidence. They are only in the field `key`: texts never have one. */
import type { LogEvidence } from "../log-evidence.ts";

export function maskKeys(log: LogEvidence, mask: (key: string) => string): LogEvidence {
  const events = log.events.map((event) => {
    const { key } = event.fields;
    return key === undefined ? event : { ...event, fields: { ...event.fields, key: mask(key) } };
  });
  return { ...log, events };
}
