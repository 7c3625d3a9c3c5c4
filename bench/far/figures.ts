/** The figures of runs that have crossed the link. */
import type { Figure, Turns } from "../measure.ts";
import type { Crossing } from "./link.ts";

/** The ratio of the times, which has the limit, and the bytes and round trips of both sides. */
export function figuresOf(name: string, limit: number, what: string, { ours, anchor }: Turns<Crossing>): Figure[] {
  const both = (part: keyof Crossing): Turns<number> => ({
    ours: ours.map((run) => run[part]),
    anchor: anchor.map((run) => run[part]),
  });
  return [
    { name, kind: "ratio", limit, ...both("tookMs"), what },
    { name: `${name}-bytes`, kind: "bytes", limit: Infinity, ...both("bytes"), what: "what crossed in that time" },
    { name: `${name}-trips`, kind: "count", limit: Infinity, ...both("roundTrips"), what: "round trips in series" },
  ];
}
