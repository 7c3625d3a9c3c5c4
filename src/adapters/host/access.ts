/**
 * An access owns the SSH logins, port-forwards and helpers of one command, library call or run of `serve`. They open on
 * demand, and close with it. Hosts and worlds stay short-lived, so their locks and readings end as they do without one.
 * It follows the asynchronous calls of its work, so no search or repair can forget to pass it on.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { QuorateError } from "../../base/errors/errors.ts";

export interface Closable {
  close(): Promise<void> | void;
}

const current = new AsyncLocalStorage<Access | undefined>();

export class Access {
  #state: "open" | "closing" | "closed" = "open";
  #closing: Promise<void> | undefined;
  readonly #helpers = new Set<Closable>();
  readonly #connections = new Set<Closable>();
  readonly #onHelper: (() => void) | undefined;

  /** @param onHelper called before a helper starts, which unlike a connection does not end with this process */
  constructor(onHelper?: () => void) {
    this.#onHelper = onHelper;
  }

  /** While it is closing, its connections still serve the removal of the helpers. */
  get state(): "open" | "closing" | "closed" {
    return this.#state;
  }

  /** Calls `work`, and then closes in any case. */
  async run<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await current.run(this, work);
    } finally {
      await this.close();
    }
  }

  ownConnection<T extends Closable>(connection: T): T {
    this.#connections.add(connection);
    return connection;
  }

  ownHelper<T extends Closable>(helper: T): T {
    this.#onHelper?.();
    this.#helpers.add(helper);
    return helper;
  }

  /** Never rejects. */
  close(): Promise<void> {
    this.#closing ??= current.run(this, async () => {
      this.#state = "closing";
      await closeAll(this.#helpers);
      this.#state = "closed";
      await closeAll(this.#connections);
    });
    return this.#closing;
  }
}

async function closeAll(opened: ReadonlySet<Closable>): Promise<void> {
  await Promise.allSettled([...opened].map(async (one) => one.close()));
}

export const withAccess = <T>(work: () => Promise<T>): Promise<T> => new Access().run(work);

/** For a library call that a command makes too. It gets its own access only where there is none. */
export const withCallersAccess = <T>(work: () => Promise<T>): Promise<T> =>
  currentAccess() === undefined ? withAccess(work) : work();

/** What `work` opens may outlast the access of its caller. */
export const withoutAccess = <T>(work: () => T): T => current.run(undefined, work);

/**
 * For a function that a library's user has passed in. It runs with the access of this moment, normally none, so that
 * what it opens is not closed with the call that has invoked it.
 */
export function boundToAccess<Args extends unknown[], T>(callback: (...args: Args) => T): (...args: Args) => T {
  const access = current.getStore();
  return (...args) => current.run(access, callback, ...args);
}

/** The same for every function among the options of a call. */
export function withBoundCallbacks<Options extends object>(options: Options): Options {
  const callbacks = Object.entries(options).flatMap(([name, value]: [string, unknown]) =>
    typeof value === "function"
      ? [[name, boundToAccess((...args): unknown => value.apply(options, args))] as const]
      : [],
  );
  return { ...options, ...Object.fromEntries(callbacks) };
}

/** @returns undefined where whoever opens something must close it */
export function currentAccess(): Access | undefined {
  const access = current.getStore();
  return access?.state === "closed" ? undefined : access;
}

/** @throws QuorateError E_INTERRUPTED while the helpers are being removed */
export function demandNotClosing(): void {
  if (currentAccess()?.state === "closing") throw new QuorateError("E_INTERRUPTED", "the command is ending");
}

/** Things of one kind, of which an access has one for each key. */
export class PerAccess<T> {
  readonly #values = new WeakMap<Access, Map<string, T>>();

  /** @param key is compared as JSON @returns undefined without an access */
  get(key: unknown, create: (access: Access) => T): T | undefined {
    const access = currentAccess();
    if (access === undefined) return undefined;
    const values = this.#values.get(access) ?? new Map<string, T>();
    this.#values.set(access, values);
    const text = JSON.stringify(key);
    const value = values.get(text) ?? create(access);
    values.set(text, value);
    return value;
  }
}
