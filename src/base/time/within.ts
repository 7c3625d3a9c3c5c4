/**
 * A limit for a wait. `AbortSignal.timeout` is wrong for it: its timer does not keep the process alive, so a run that
 * waits only for a connection which does not either would exit without its result.
 */

/** @returns the result of `work`, or `late` when `work` takes longer than `milliseconds` */
export async function within<T, Late>(milliseconds: number, work: Promise<T>, late: Late): Promise<T | Late> {
  let timer: NodeJS.Timeout | undefined;
  const end = new Promise<Late>((resolve) => (timer = setTimeout(resolve, milliseconds, late)));
  try {
    return await Promise.race([work, end]);
  } finally {
    clearTimeout(timer);
  }
}
