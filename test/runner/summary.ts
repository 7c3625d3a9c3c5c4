/** The last lines of a run. */
import type { Job } from "./jobs.ts";
import type { Lack } from "./needs.ts";
import type { Options } from "./options.ts";
import type { Count } from "./results.ts";

export interface Summary extends Count {
  readonly lacks: ReadonlyMap<string, Lack>;
  /** For which there was no time. */
  readonly left: readonly Job[];
}

/** The logs have all of them. */
const mostNamed = 40;
/** The next run begins with these. */
const mostLeft = 20;

/** A file that cannot run is a failure. Only the lab may be excused, since no script can fetch root on Debian. */
export function failuresOf({ failures, lacks }: Summary, { allowNoLab }: Pick<Options, "allowNoLab">): string[] {
  const unexcused = [...lacks].filter(([, { need }]) => need !== "lab" || !allowNoLab);
  return [...failures, ...unexcused.map(([file, { why }]) => `${file} did not run: ${why}`)];
}

export function linesOf(summary: Summary, options: Pick<Options, "allowNoLab">): string[] {
  const failures = failuresOf(summary, options);
  const lines = summary.left.slice(0, mostLeft).map(({ name }) => `LEFT ${name}`);
  if (summary.left.length > mostLeft) lines.push(`LEFT and ${summary.left.length - mostLeft} more`);
  if (summary.left.length > 0) lines.push(`${summary.left.length} left; the same command goes on with them`);
  const withoutLab = [...summary.lacks.values()].filter(({ need }) => need === "lab");
  if (withoutLab.length > 0) lines.push(`files that did not run: ${withoutLab.length}; ${withoutLab[0]?.why}`);
  lines.push(...failures.slice(0, mostNamed).map((failure) => `FAILED ${failure}`));
  if (failures.length > mostNamed) lines.push(`FAILED and ${failures.length - mostNamed} more`);
  if (withoutLab.length > 0 && !options.allowNoLab) lines.push("--allow-no-lab accepts a run without the lab");
  lines.push(`${summary.passed} passed, ${failures.length} failed`);
  return lines;
}
