/** What all jobs that take a while share: events and a signal. */
import type { Spec } from "../../cluster-file/spec.ts";
import type { Transfer } from "../../data/backup/fetch.ts";
import type { JobEvent, Phase } from "../events.ts";

export interface JobOptions {
  /** Throwing at "planned" ends the job before any change. A returned promise is awaited only at "keys-compared". */
  readonly onEvent?: ((event: JobEvent) => unknown) | undefined;
  /** Aborting ends a transfer at once, and a run after its current stage. The same call continues from there. */
  readonly signal?: AbortSignal | undefined;
}

/** Report the start of `work`, and its end in any case. */
export async function inPhase<T>({ onEvent }: JobOptions, phase: Phase, work: () => Promise<T>): Promise<T> {
  onEvent?.({ type: "phase-started", phase });
  try {
    return await work();
  } finally {
    onEvent?.({ type: "phase-ended", phase });
  }
}

/** Call `work`, which examines the members for a plan, and report its start, and its end in any case. */
export async function inSurvey<T>({ onEvent }: JobOptions, { members }: Spec, work: () => Promise<T>): Promise<T> {
  const hosts = members.flatMap(({ host }) => (host.kind === "ssh" && host.host !== "" ? [host.host] : []));
  onEvent?.({ type: "survey-started", hosts: [...new Set(hosts)] });
  try {
    return await work();
  } finally {
    onEvent?.({ type: "survey-ended" });
  }
}

/** Call `work`, which reads or writes a backup, and report its progress. */
export function inTransfer<T>(options: JobOptions, work: (transfer: Transfer) => Promise<T>): Promise<T> {
  return inPhase(options, "transfer", () => work({ signal: options.signal, progress: progressOf(options) }));
}

/** Call `work`, which reads or writes a file on this machine and cannot be aborted, and report its progress. */
export const inFileWork = <T>(options: JobOptions, work: (progress: Transfer["progress"]) => Promise<T>): Promise<T> =>
  inPhase(options, "files", () => work(progressOf(options)));

export const progressOf =
  ({ onEvent }: JobOptions): Transfer["progress"] =>
  (done, total, what) =>
    void onEvent?.({ type: "progress", what, done, total });
