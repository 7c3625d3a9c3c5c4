/**
 * Milliseconds of a monotonic clock with an arbitrary start. Node's `performance.now()` returns the same, but loading
 * `performance` takes longer than a member takes to answer.
 */
export function milliseconds(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1e3 + nanoseconds / 1e6;
}
