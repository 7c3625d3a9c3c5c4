/** The world that stays open for observing one cluster. Its connections reconnect by themselves. */
import type { Connection } from "../../cluster-file/connection.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { withoutAccess } from "../../world/access.ts";
import type { OpenCluster } from "../../jobs/watch/open-cluster.ts";

interface Opened {
  readonly connection: Connection;
  readonly world: Promise<OpenCluster>;
  users: number;
}

export class KeptWorld {
  #current: Opened | undefined;
  readonly #all = new Set<Opened>();
  #closed = false;
  private readonly open: (connection: Connection) => Promise<OpenCluster>;

  constructor(open: (connection: Connection) => Promise<OpenCluster>) {
    this.open = open;
  }

  /** Opens a world first if there is none for this connection. It shares nothing with a run that calls this. */
  use<T>(connection: Connection, work: (cluster: OpenCluster) => Promise<T>): Promise<T> {
    return withoutAccess(() => this.#use(connection, work));
  }

  async #use<T>(connection: Connection, work: (cluster: OpenCluster) => Promise<T>): Promise<T> {
    this.#demandOpen();
    if (this.#current?.connection !== connection)
      this.#all.add((this.#current = { connection, world: this.open(connection), users: 0 }));
    const opened = this.#current;
    opened.users += 1;
    try {
      const cluster = await opened.world.catch((error: unknown) => {
        this.#all.delete(opened);
        this.renew();
        throw error;
      });
      if (cluster.hosts === undefined) return await work(cluster);
      const { spec, world } = cluster.hosts;
      // A closed host would connect again, and keep this process alive.
      const host: typeof world.host = (name) => (this.#demandOpen(), world.host(name));
      return await work({ ...cluster, hosts: { spec, world: { ...world, host } } });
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
