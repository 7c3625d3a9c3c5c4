/** Makes one line of steps from the histories that count in revisions. Pure. */
import { stateAfter, type Change, type KeyHistory, type Step } from "./history.ts";

/** Each history is followed until one begins that reaches further, or as far and comes first in the list. */
export function joinHistories(histories: readonly KeyHistory[]): Step[] {
  const used = neededOf(histories);
  const joined: Step[] = [];
  for (const [at, history] of used.entries()) {
    const before = used[at - 1];
    const start = stateAfter(history.steps.slice(0, 1));
    const changes: Change[] = Array.from(start, ([key, value]) => ({ key, value }));
    for (const key of stateAfter(joined).keys()) if (!start.has(key)) changes.push({ key, value: undefined });
    // One revision changes a key only once, so the states before and after it show all that it has done.
    const gapAfter = before !== undefined && before.last + 1n < history.first ? before.last : undefined;
    joined.push({
      position: history.first,
      changes,
      gapAfter,
      isStart: before === undefined || gapAfter !== undefined,
    });
    const until = used[at + 1]?.first ?? history.last;
    for (const step of history.steps.slice(1)) if (step.position <= until) joined.push(step);
  }
  return joined;
}

/** @returns those that add revisions, the oldest first */
function neededOf(histories: readonly KeyHistory[]): KeyHistory[] {
  const needed: KeyHistory[] = [];
  for (const history of histories.toSorted((one, other) => Number(other.last - one.last)))
    if (needed[0] === undefined || history.first < needed[0].first) needed.unshift(history);
  return needed;
}
