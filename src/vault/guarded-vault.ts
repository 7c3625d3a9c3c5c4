/** What all vaults share: checked names, one kind of error, and an end to every wait. */
import { invariant, QuorateError } from "../errors/errors.js";
import { isObjectName, type Vault } from "./vault.js";

/** @param timeoutMs time without progress of the vault; waiting for the caller does not count */
export function guarded(vault: Vault, timeoutMs: number): Vault {
  const begin = (what: string, name: string, outer?: AbortSignal) => {
    invariant(isObjectName(name.replace(/\/$/, "")), `not a name in a vault: ${name}`);
    const controller = new AbortController();
    const { signal } = controller;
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
  const call = async <T>(what: string, name: string, work: (own: AbortSignal) => Promise<T>, outer?: AbortSignal) => {
    const { signal, wait } = begin(what, name, outer);
    return wait(work(signal));
  };
  return {
    url: vault.url,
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
    async *read(name, outer) {
      const { signal, wait } = begin("read", name, outer);
      const chunks = vault.read(name, signal)[Symbol.asyncIterator]();
      try {
        for (let next = await wait(chunks.next()); next.done !== true; next = await wait(chunks.next()))
          yield next.value;
      } finally {
        chunks.return?.().catch(() => undefined);
      }
    },
    list: async (folder, outer) =>
      (await call("list", folder, (signal) => vault.list(folder, signal), outer))
        .filter(({ name }) => name.startsWith(folder) && isObjectName(name))
        .sort((a, b) => (a.name < b.name ? -1 : 1)),
    isLocked: (name, outer) => call("read the lock of", name, (signal) => vault.isLocked(name, signal), outer),
    remove: (name, outer) => call("remove", name, (signal) => vault.remove(name, signal), outer),
    sweep: (folder, ageMs, outer) => call("clean", folder, (signal) => vault.sweep(folder, ageMs, signal), outer),
    close: () => vault.close(),
  };
}
