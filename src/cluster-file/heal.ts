/** The section `heal` of a cluster file or a connection file. */
import * as z from "zod/mini";
import type { Problem } from "./problem.ts";
import { parseDuration } from "./quantities.ts";
import { text } from "./shape/fields.ts";
import type { MemberSpec } from "./spec.ts";
import { anyCase, parseFlag } from "./text/spelling.ts";

export interface HealSpec {
  readonly mode: "off" | "observe" | "on";
  /** How long a member must have failed before it is repaired. */
  readonly graceMs: number;
  /** From the end of one action to the start of the next. */
  readonly pauseMs: number;
  /** Actions within any 24 hours. */
  readonly mostPerDay: number;
  /** A member that fails within this time after its repair is left to a person. */
  readonly probationMs: number;
  /** Hosts that may take the place of a dead one. */
  readonly spares: readonly MemberSpec[];
}

const modePattern = new RegExp(`^(?:${anyCase("on|observe|off|true|false|yes|no")})$`);
const forEditors = { type: ["string", "boolean"], enum: ["on", "observe", "off", true, false] };
const expectedMode = "on, observe or off";

function usualMode(written: string): string {
  const flag = parseFlag(written);
  if (flag === undefined) return written.toLowerCase();
  return flag === "true" ? "on" : "off";
}

/** A new schema for each use, since a description belongs to one place. */
export const healMode = (): z.ZodMiniString<string> =>
  z
    .string({ error: expectedMode })
    .check(z.regex(modePattern, expectedMode), z.overwrite(usualMode), z.meta(forEditors));

export const healFields = {
  mode: healMode().check(z.describe("`on`; `observe`, which only reports what it would do; or `off`.")),
  grace: text("duration", "How long a member must have failed before it is repaired, at least 1s. Default: 10m."),
  pause: text("duration", "Time after an action before the next one. Default: 30m."),
  "per-day": text("count", "The most actions within 24 hours. Default: 3."),
  probation: text("duration", "A member that fails so soon after its repair is left to a person. Default: 1d."),
};

export const healDescription =
  "Whether `quorate serve` repairs members by itself: `on`, `observe`, `off` (default), or a mapping with details.";

type Written = string | z.output<z.ZodMiniObject<typeof healFields>>;

export function resolveHeal(written: Written, spares: readonly MemberSpec[] = []): HealSpec {
  const fields: Exclude<Written, string> = typeof written === "string" ? { mode: written } : written;
  const { mode, grace = "10m", pause = "30m", "per-day": perDay = "3", probation = "1d" } = fields;
  return {
    mode: mode === "on" || mode === "observe" ? mode : "off",
    graceMs: parseDuration(grace) ?? 0,
    pauseMs: parseDuration(pause) ?? 0,
    mostPerDay: Number(perDay),
    probationMs: parseDuration(probation) ?? 0,
    spares,
  };
}

/** For a file without `heal`. */
export const noHealing: HealSpec = resolveHeal("off");

export function healLimits(written: Written | undefined): Problem[] {
  if (typeof written !== "object") return [];
  const { graceMs, mostPerDay } = resolveHeal(written);
  const problems: Problem[] = [];
  if (graceMs < 1_000) {
    const message = "an election would count as a failure";
    problems.push({ code: "E_SPEC", path: ["heal", "grace"], message, expected: "at least 1s", found: written.grace });
  }
  if (mostPerDay < 1 || mostPerDay > 100) {
    problems.push({
      code: "E_SPEC",
      path: ["heal", "per-day"],
      message: "this limit is out of range",
      expected: "1 to 100",
      found: written["per-day"],
      next: "correct it; `mode: observe` takes no action at all",
    });
  }
  return problems;
}
