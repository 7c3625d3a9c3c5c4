/** The clusters of a monitor, which come and go with their files. */
import { digestOf } from "../../base/files/digest.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { clusterFilesAt } from "./cluster-files.ts";
import { hasLastValid } from "./last-valid-file.ts";
import { watch } from "./watch.ts";
import { Watched, type Shared } from "./watched.ts";

/** Between the first observations of two clusters. */
const spacingMs = 25;

export class Fleet {
  readonly byId = new Map<string, Watched>();
  readonly #byFile = new Map<string, Watched>();
  readonly #closing = new Set<Promise<unknown>>();
  #found = new Set<string>();
  private readonly paths: readonly string[];
  private readonly shared: Shared;

  /** @param paths absolute paths of files and folders */
  constructor(paths: readonly string[], shared: Shared) {
    this.paths = paths;
    this.shared = shared;
  }

  scan(): void {
    const [before, known] = [this.#found, new Set(this.#byFile.keys())];
    const wasValid = (file: string): boolean => hasLastValid(this.shared.stateDir, file);
    this.#found = new Set(this.paths.flatMap((path) => clusterFilesAt(path, known, wasValid)));
    for (const [file, watched] of this.#byFile) {
      if (this.#found.has(file)) watched.reload();
      // Only when it is missing twice: some editors remove a file before they write it.
      else if (!before.has(file)) this.#remove(watched);
    }
    for (const [index, file] of [...this.#found].filter((one) => !known.has(one)).entries()) {
      const watched = new Watched(file, this.shared);
      this.#byFile.set(file, watched);
      watched.log("info", `observing ${file}`);
      watch(watched, index * spacingMs);
    }
    for (const watched of this.#byFile.values()) this.#identify(watched);
  }

  /** Observes a cluster that no file describes, instead of scanning. */
  connect(connection: Connection): void {
    const endpoints = connection.members.map(({ client }) => client.url).join(",");
    const watched = new Watched(endpoints, this.shared, connection);
    this.#byFile.set(endpoints, watched);
    watched.log("info", `observing ${endpoints}`);
    watch(watched, 0);
    this.#identify(watched);
  }

  #identify(watched: Watched): void {
    const name = watched.name.replace(/[^\w.-]|^\.|^$/g, "_");
    if (watched.id === name) return;
    const suffixed = `${name}-${digestOf(watched.file).slice(0, 8)}`;
    if (watched.id === suffixed) return;
    this.#unlist(watched);
    watched.id = this.byId.has(name) ? suffixed : name;
    this.byId.set(watched.id, watched);
    watched.changed();
  }

  #unlist({ id }: Watched): void {
    if (this.byId.delete(id)) this.shared.emit({ type: "removed", id });
  }

  #remove(watched: Watched): void {
    watched.log("warn", `no longer observed: ${watched.file} is gone`);
    this.#byFile.delete(watched.file);
    this.#unlist(watched);
    const closed = watched.remove().finally(() => this.#closing.delete(closed));
    this.#closing.add(closed);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#closing, ...[...this.#byFile.values()].map((watched) => watched.close())]);
  }
}
