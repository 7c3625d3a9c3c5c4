/** The version of a host's systemd. Pure; accepts any output. */
import { fieldsOf, type Sections } from "./observe-sections.ts";

/** @returns undefined on a host without systemd */
export function systemdIn(sections: Sections): number | undefined {
  const shown = fieldsOf(sections.lines("system"), " ")["systemd"] ?? "";
  return Number.parseInt(shown.replace(/^systemd /, ""), 10) || undefined;
}
