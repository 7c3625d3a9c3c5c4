/** "Did you mean": the known name closest to a mistyped one. */
import leven, { closestMatch } from "leven";

/** The number of characters that must be added, removed or changed. */
export const distance = (one: string, other: string): number => leven(one, other);

/** Ignores case, and takes `_` for `-`. @returns undefined when no known name is similar enough */
export function nearest(word: string, known: readonly string[]): string | undefined {
  const lower = word.toLowerCase().replaceAll("_", "-");
  const candidates = known.map((name) => name.toLowerCase());
  const closest = closestMatch(lower, candidates, { maxDistance: Math.max(2, Math.floor(lower.length / 3)) });
  return known.find((name) => name.toLowerCase() === closest);
}
