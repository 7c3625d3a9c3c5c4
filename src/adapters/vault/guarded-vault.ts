/** What all vaults share: checked names, one kind of error, and an end to every wait. */
import { setMaxListeners } from "node:events";
import { invariant, QuorateError } from "../../base/errors/errors.ts";
import { isObjectName, type Vault, type VaultAdapter, type VaultObject } from "./vault.ts";

/**
 * @param timeoutMs time without progress of the vault; waiting for the caller does not count
 * @param isName other tools give their objects names that quorate's never have
 */
export function guarded(vault: VaultAdapter, timeoutMs: number, isName = isObjectName): Vault {
  const demandName = (name: string): void =>
    invariant(isName(name.replace(/\/$/, "")), `not a name in a vault: ${name}`);
  const begin = (what: string, name: string, outer?: AbortSignal) => {
    demandName(name);
    const controller = new AbortController();
    const { signal } = controller;
    // The requests of a batch all listen to it.
    setMaxListeners(0, signal);
    let timer: NodeJS.Timeout | undefined;
    const pause = (): void => clearTimeout(timer);
    const resume = (): void => {
      pause();
      timer = setTimeout(() => controller.abort(new Error(`no progress for ${timeoutMs / 1000} s`)), timeoutMs).unref();
    };
    const interrupt = (): void => controller.abort(new QuorateError("E_INTERRUPTED", "interrupted"));
    async function wait<T>(work: Promise<T>): Promise<T> {
      let stop = (): void => undefined;
      const stopped = new Promise<never>((_, reject) => (stop = () => reject(signal.reason)));
      signal.addEventListener("abort", stop);
      outer?.addEventListener("abort", interrupt);
      if (outer?.aborted === true) interrupt();
      resume();
      try {
        return await Promise.race([stopped, work]);
      } catch (cause) {
        if (cause instanceof QuorateError) throw cause;
        const { message, code } = cause as NodeJS.ErrnoException;
        throw new QuorateError("E_VAULT", `cannot ${what} ${name}: ${message || code}`, { where: vault.url, cause });
      } finally {
        pause();
        signal.removeEventListener("abort", stop);
        outer?.removeEventListener("abort", interrupt);
      }
    }
    return { signal, pause, resume, wait };
  };
  async function call<T>(
    what: string,
    name: string,
    work: (own: AbortSignal, progress: () => void) => Promise<T>,
    outer?: AbortSignal,
  ): Promise<T> {
    const { signal, resume, wait } = begin(what, name, outer);
    return wait(work(signal, resume));
  }
  /** Each item counts as progress. */
  async function* stream<T>(
    what: string,
    name: string,
    open: (own: AbortSignal) => AsyncIterable<T>,
    outer?: AbortSignal,
  ): AsyncGenerator<T> {
    const { signal, wait } = begin(what, name, outer);
    const items = open(signal)[Symbol.asyncIterator]();
    try {
      for (let next = await wait(items.next()); next.done !== true; next = await wait(items.next())) yield next.value;
    } finally {
      items.return?.().catch(() => undefined);
    }
  }
  async function* scan(folder: string, outer?: AbortSignal): AsyncGenerator<VaultObject[]> {
    for await (const page of stream("list", folder, (signal) => vault.scan(folder, signal), outer))
      yield page.filter(({ name }) => name.startsWith(folder) && isName(name));
  }
  return {
    url: vault.url,
    concurrency: vault.concurrency,
    async create(name, content, outer) {
      const { signal, pause, resume, wait } = begin("write", name, outer);
      let ofContent: unknown;
      async function* watched(): AsyncGenerator<Uint8Array> {
        let offered = false;
        try {
          pause();
          for await (const chunk of content) {
            resume();
            offered = true;
            yield chunk;
            signal.throwIfAborted();
            offered = false;
            pause();
          }
        } catch (error) {
          // Streams throw the vault's own errors into a generator, where it yields.
          if (!offered) ofContent = error;
          throw error;
        } finally {
          resume();
        }
      }
      return wait(vault.create(name, watched(), signal)).catch((error: unknown) => Promise.reject(ofContent ?? error));
    },
    read: (name, outer) => stream("read", name, (signal) => vault.read(name, signal), outer),
    async readAll(objects, outer) {
      const [first] = objects;
      const readAll = vault.readAll?.bind(vault);
      if (first === undefined || readAll === undefined) return new Map();
      for (const { name } of objects) demandName(name);
      return call(`read ${objects.length} objects, such as`, first.name, (signal) => readAll(objects, signal), outer);
    },
    scan,
    async list(folder, outer) {
      const found: VaultObject[] = [];
      for await (const page of scan(folder, outer)) for (const object of page) found.push(object);
      return found.sort((a, b) => (a.name < b.name ? -1 : 1));
    },
    isLocked: (name, outer) => call("read the lock of", name, (signal) => vault.isLocked(name, signal), outer),
    remove: (name, outer) => call("remove", name, (signal) => vault.remove(name, signal), outer),
    async removeAll(names, outer) {
      const [first] = names;
      if (first === undefined) return;
      for (const name of names) demandName(name);
      const what = names.length === 1 ? "remove" : `remove ${names.length} objects, such as`;
      await call(what, first, (signal, progress) => vault.removeAll(names, signal, progress), outer);
    },
    sweep: (folder, ageMs, outer) =>
      call("clean", folder, (signal, progress) => vault.sweep(folder, ageMs, signal, progress), outer),
    close: () => vault.close(),
  };
}
