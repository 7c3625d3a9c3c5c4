/** Keeps the archive's writer running while the cluster file asks for it and no other `quorate serve` is active. */
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { ArchiveEvent } from "../../../data/archive/events.ts";
import { scheduleOf } from "../../../data/backup/schedule.ts";
import { archive } from "../../../jobs/archive/archive.ts";
import { contextIn, openCluster } from "../../../jobs/watch/open-cluster.ts";
import { messageOf } from "../problems.ts";
import { journalled } from "../runs/journalled.ts";
import type { ArchiveState } from "../state.ts";
import type { Watched } from "../watched.ts";

export class Archiver {
  #writer:
    | { readonly connection: Connection; readonly stop: AbortController; readonly ended: Promise<void> }
    | undefined;
  #lag: (Extract<ArchiveEvent, { type: "archive-lag" }> & { readonly at: number }) | undefined;
  #error: string | undefined;
  private readonly watched: Watched;

  constructor(watched: Watched) {
    this.watched = watched;
  }

  get state(): ArchiveState | undefined {
    if (this.watched.loaded?.connection.backup?.archive !== true) return undefined;
    const [lag, error] = [this.#lag, this.#error];
    return {
      ...{ running: this.#writer !== undefined, error, revision: lag?.revision },
      lagRevisions: error === undefined ? lag?.lagRevisions : undefined,
      // It grows while the writer reports nothing.
      lagMs: lag && lag.lagMs + Math.max(0, Date.now() - lag.at),
    };
  }

  async turn(): Promise<void> {
    const { loaded, duty, backups, signal } = this.watched;
    const connection =
      loaded?.connection.backup?.archive === true && duty && duty.role !== "standby" ? loaded.connection : undefined;
    if (this.#writer?.connection !== connection) await this.stop();
    if (connection === undefined) this.#lag = this.#error = undefined;
    if (connection === undefined || this.#writer !== undefined || signal.aborted) return;
    // The first backup is left to the schedule, which records it as its run.
    if (scheduleOf(connection.backup) !== undefined && backups.value?.state?.latest === undefined) return;
    const stop = new AbortController();
    const written = this.#write(connection, stop.signal).catch((error: unknown) => this.#fail(error));
    this.#writer = { connection, stop, ended: written.finally(() => (this.#writer = undefined)) };
  }

  /** Resolves when the changes that were received are stored. */
  async stop(): Promise<void> {
    this.#writer?.stop.abort();
    await this.#writer?.ended;
  }

  async #write(connection: Connection, signal: AbortSignal): Promise<void> {
    const cluster = await openCluster(this.watched.shared, connection, { observing: true });
    const context = { command: "quorate archive (serve: schedule)", signal, listen: () => undefined };
    let [recorded, following] = [Promise.resolve<unknown>(undefined), ""];
    // A writer has no end, so each of its decisions is a short run in the journal.
    const record = (message: string): void => {
      this.watched.log("info", message);
      recorded = recorded
        .then(() => journalled(cluster, context, async (note) => note(message)))
        .catch((error: unknown) => this.watched.log("error", messageOf(error)));
    };
    const listen = (event: ArchiveEvent): void => {
      if (event.type === "archive-lag") [this.#lag, this.#error] = [{ ...event, at: Date.now() }, undefined];
      if (event.type === "archive-problem") this.#fail(new QuorateError(event.code, event.message));
      if (event.type === "archive-snapshot") record(`the archive needs a new backup: ${event.why}`);
      if (event.type !== "archive-following" || event.backup === following) return;
      following = event.backup;
      record(`the archive continues backup ${event.backup} after revision ${event.revision}`);
    };
    const written = archive(contextIn(cluster, context), { signal, onEvent: listen });
    await written.finally(() => recorded.then(() => cluster.close()));
  }

  #fail(error: unknown): void {
    if (messageOf(error) !== this.#error) this.watched.log("warn", `archive: ${messageOf(error)}`);
    this.#error = messageOf(error);
  }
}
