/**
 * Checks that the order of the revisions agrees with the times of the operations. Answers from before an operation
 * began show a revision that the store had reached: the operation's answer must not have an older one, and a write must
 * have a newer one.
 */
import type { History } from "../history.ts";
import type { Findings } from "./findings.ts";
import type { Log } from "./log.ts";

/** What the check needs to know of an operation. */
interface Point {
  readonly invoked: number;
  /** Infinity for an operation without an answer. */
  readonly returned: number;
  /** The newest revision in its answer; 0 when it has no answer. */
  readonly reached: number;
  /** The revision of a write; undefined for a read, and when the revision is unknown. */
  readonly written?: number | undefined;
  readonly answer: History["reads"][number] | History["writes"][number] | undefined;
  readonly what: string;
}

/** @returns the answers whose revision is wrong, so that their values need not be checked */
export function checkOrder(history: History, log: Log, findings: Findings): Set<Point["answer"]> {
  const wrong = new Set<Point["answer"]>();
  const points = pointsOf(history, log);
  const ended = points.toSorted((one, other) => one.returned - other.returned);
  let [reported, reached, next] = [0, 0, 0];
  for (const point of points.toSorted((one, other) => one.invoked - other.invoked)) {
    for (let before = ended[next]; before !== undefined && before.returned < point.invoked; before = ended[next]) {
      reported = Math.max(reported, before.answer?.seen ?? 0);
      reached = Math.max(reached, before.reached);
      next += 1;
    }
    const { answer, what, written } = point;
    if (answer?.seen !== undefined && answer.seen < reported) {
      findings.add("revision-decreased", `the answer to ${what} has revision ${answer.seen} after ${reported}`);
      wrong.add(answer);
    }
    if (written !== undefined && written <= reached)
      findings.add(
        "disorder",
        `${what} took place at revision ${written}; before it began ${reached} had been reached`,
      );
    if (written !== undefined && answer?.seen !== undefined && written > answer.seen)
      findings.add("disorder", `${what} took place at revision ${written}; its answer has ${answer.seen}`);
  }
  return wrong;
}

function pointsOf(history: History, log: Log): Point[] {
  const first = Math.max(0, ...history.initial.map(({ revision }) => revision));
  return [
    { invoked: -2, returned: -1, reached: first, answer: undefined, what: "the first values" },
    ...history.writes.map((write): Point => {
      const { client, value, invoked, returned, seen, revision } = write;
      const written = log.revisions.get(value);
      const reached = Math.max(seen ?? 0, revision ?? 0);
      const end = reached === 0 ? Number.POSITIVE_INFINITY : returned;
      return { invoked, returned: end, reached, written, answer: write, what: `${client}'s write of ${value}` };
    }),
    ...history.reads.map((read): Point => {
      const { client, key, invoked, returned, seen, revision } = read;
      const reached = Math.max(seen ?? 0, revision ?? 0);
      return { invoked, returned, reached, answer: read, what: `${client}'s read of ${key}` };
    }),
  ];
}
