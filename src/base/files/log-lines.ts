/** The lines of a log in JSON, by their time. */
import { jsonIn } from "./json.ts";

/** @param since milliseconds since the epoch, by the clock of the log's host. A line without a time is left out */
export const linesSince = (log: readonly string[], since: number): string[] =>
  log.filter((line) => {
    const entry: Readonly<Record<string, unknown>> = { ...(jsonIn(line) as object) };
    return typeof entry["ts"] === "string" && Date.parse(entry["ts"]) >= since;
  });
