/** Measures figures: runs of quorate and of the anchor alternate, in one process. */

/**
 * "ratio": quorate's time as a multiple of the anchor's. "difference": how much longer quorate takes. The other
 * kinds judge quorate's value alone, and only print the anchor's. A "share" is a fraction of one.
 */
export type Kind = "ratio" | "difference" | "time" | "count" | "bytes" | "share";

export interface Figure {
  readonly name: string;
  readonly kind: Kind;
  /** The values of all runs of quorate. */
  readonly ours: readonly number[];
  /** The values of all runs of the anchor; empty without one. */
  readonly anchor: readonly number[];
  /** The median must not exceed this: a factor, or a value of the kind. */
  readonly limit: number;
  /** Describes what is compared. */
  readonly what: string;
}

export interface EvaluatedFigure extends Figure {
  readonly value: number;
  readonly worstPair: number;
  readonly passed: boolean;
}

/** The results of all runs of both sides. */
export interface Turns<Ours, Anchor = Ours> {
  readonly ours: Ours[];
  readonly anchor: Anchor[];
}

/** Runs both sides `runs` times. Each side starts in every other round. */
export async function takeTurns<Ours, Anchor = Ours>(
  runs: number,
  ours: () => Promise<Ours>,
  anchor: () => Promise<Anchor>,
): Promise<Turns<Ours, Anchor>> {
  const taken: Turns<Ours, Anchor> = { ours: [], anchor: [] };
  for (let round = 0; round < runs; round += 1) {
    const isAnchorFirst = round % 2 === 0;
    if (isAnchorFirst) taken.anchor.push(await anchor());
    taken.ours.push(await ours());
    if (!isAnchorFirst) taken.anchor.push(await anchor());
  }
  return taken;
}

/** Runs a side that has no anchor `runs` times, one after the other. */
export async function repeat<Result>(runs: number, run: () => Promise<Result>): Promise<Result[]> {
  const results: Result[] = [];
  while (results.length < runs) results.push(await run());
  return results;
}

/** @returns the duration of `act` in milliseconds */
export async function timed(act: () => Promise<unknown>): Promise<number> {
  const begin = performance.now();
  await act();
  return performance.now() - begin;
}

/** The median of one or more values. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((one, other) => one - other);
  const middle = sorted.length >> 1;
  const [low, high] = [sorted[sorted.length % 2 === 0 ? middle - 1 : middle], sorted[middle]];
  if (low === undefined || high === undefined) throw new Error("the median of an empty list does not exist");
  return (low + high) / 2;
}

/** Compares the medians, and the two values of each round. */
export function evaluate(figure: Figure): EvaluatedFigure {
  const compare = (our: number, anchor: number): number =>
    figure.kind === "ratio" ? our / anchor : figure.kind === "difference" ? our - anchor : our;
  const value = compare(median(figure.ours), figure.anchor.length === 0 ? 0 : median(figure.anchor));
  const pairs = figure.ours.map((our, round) => compare(our, figure.anchor[round] ?? 0));
  return { ...figure, value, worstPair: Math.max(...pairs), passed: value <= figure.limit };
}
