/** The world that stays open for observing one cluster. Its connections reconnect by themselves. */
import type { Spec } from "../../cluster-file/spec.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { World } from "../../world/world.js";

interface Opened {
  readonly spec: Spec;
  readonly world: Promise<World>;
  users: number;
}

export class KeptWorld {
  #current: Opened | undefined;
  readonly #all = new Set<Opened>();
  #closed = false;

  constructor(private readonly open: (spec: Spec) => Promise<World>) {}

  /** Opens a world first if there is none for this spec. */
  async use<T>(spec: Spec, work: (world: World) => Promise<T>): Promise<T> {
    this.#demandOpen();
    if (this.#current?.spec !== spec) this.#all.add((this.#current = { spec, world: this.open(spec), users: 0 }));
    const opened = this.#current;
    opened.users += 1;
    try {
      const world = await opened.world.catch((error: unknown) => {
        this.#all.delete(opened);
        this.renew();
        throw error;
      });
      // A closed host would connect again, and keep this process alive.
      return await work({ ...world, host: (name) => (this.#demandOpen(), world.host(name)) });
    } finally {
      opened.users -= 1;
    }
  }

  /** The next use opens a new world: a world reads the members and CAs in the operator's records only once. */
  renew(): void {
    this.#current = undefined;
  }

  /** Separate from `renew`, since the lease has to move to the new connections first. */
  async closeReplaced(): Promise<void> {
    const unused = [...this.#all].filter((one) => this.#closed || (one !== this.#current && one.users === 0));
    for (const one of unused) this.#all.delete(one);
    await Promise.allSettled(unused.map(async ({ world }) => (await world).close()));
  }

  close(): Promise<void> {
    this.#closed = true;
    return this.closeReplaced();
  }

  #demandOpen(): void {
    if (this.#closed) throw new QuorateError("E_HOST_LOST", "the cluster is no longer observed");
  }
}
