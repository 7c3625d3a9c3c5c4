/** The databases that a survey has fetched from other machines, so that a recovery does not fetch one again. */
import { randomUUID } from "node:crypto";
import { link, rm } from "node:fs/promises";
import { join } from "node:path";
import { workFolder, type WorkFolder } from "../../base/files/work-folder.ts";
import type { DatabaseCopies, RemoteDatabase, SegmentCopies } from "./order.ts";

export class KeptCopies implements DatabaseCopies {
  readonly segments: SegmentCopies | undefined;
  readonly #copies = new Map<string, { readonly path: string; readonly head: Buffer }>();
  #directory: Promise<WorkFolder> | undefined;

  constructor(segments?: SegmentCopies) {
    this.segments = segments;
  }

  async copy(database: RemoteDatabase, to: string): Promise<void> {
    const head = await database.readHead();
    const kept = this.#copies.get(database.key);
    await rm(to, { force: true });
    if (kept?.head.equals(head) === true) return link(kept.path, to);
    this.#copies.delete(database.key);
    if (kept !== undefined) await rm(kept.path);
    await database.fetch(to);
    if (!head.equals(await database.readHead())) return;
    const path = join((await (this.#directory ??= workFolder())).path, randomUUID());
    await link(to, path).then(
      () => this.#copies.set(database.key, { path, head }),
      () => undefined, // On a file system without hard links, the database is fetched again.
    );
  }

  async close(): Promise<void> {
    const directory = this.#directory;
    this.#directory = undefined;
    this.#copies.clear();
    await (await directory)?.remove();
  }
}
