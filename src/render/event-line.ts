/** An event as one line of text, for logs and runs without a terminal; undefined for events such as progress. */
import type { RunEvent } from "../engine/apply/events.ts";
import { elapsed } from "./duration.ts";

/** @param titleOf returns the title of a step, which only the event of its start contains */
export function eventLine(event: RunEvent, titleOf: (step: string) => string | undefined): string | undefined {
  switch (event.type) {
    case "stage-started":
      return `${event.stage + 1} ${event.title}`;
    case "step-done":
      return `  ${event.member}  ${titleOf(event.step) ?? event.step}: done in ${elapsed(event.milliseconds)}`;
    case "step-failed":
      return `  ${event.member}  ${titleOf(event.step) ?? event.step}: ${event.failure.code}: ${event.failure.message}`;
    case "step-warning":
      return `! ${event.member}: ${event.message}`;
    case "member-put-back":
      return `  ${event.member}  was restored to its earlier settings, and is ${event.healthy ? "healthy again" : "not healthy yet"}`;
    case "quorum-lost":
      return `  the cluster has no quorum: no answer from ${event.members.join(", ")}; waiting ${elapsed(event.waitsMilliseconds)} for them`;
    case "quorum-restored":
      return "  the cluster has a quorum again";
    case "waiting":
      return `  ${event.message}`;
    case "stage-done":
      return event.quorum === undefined ? undefined : `  ${event.quorum}`;
    default:
      return undefined;
  }
}

/** Remembers the titles of steps. @param verbose print the start of each step too */
export function eventLines(verbose = false): (event: RunEvent) => string | undefined {
  const titles = new Map<string, string>();
  return (event) => {
    if (event.type === "step-started") {
      titles.set(event.step, event.title);
      if (verbose) return `  ${event.member}  ${event.title}`;
    }
    return eventLine(event, (step) => titles.get(step));
  };
}
