/** A job without memory that backs up one name through every disaster, and a clone of its cluster under the same name. */
import { expect } from "vitest";
import { QuorateError } from "../../../src/base/errors/errors.ts";
import { readCatalogue } from "../../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../../src/data/backup/choose.ts";
import type { Manifest } from "../../../src/data/backup/manifest.ts";
import type { Store } from "../../../src/data/backup/store.ts";
import { copyInto } from "../../../src/jobs/backup/copy-backups.ts";
import { pruneBackups } from "../../../src/jobs/backup/prune-backups.ts";
import { Machine } from "./machine.ts";
import { Location } from "./memory-vault.ts";
import { emptied, restored, written, type Data } from "./model-etcd.ts";

interface Cluster {
  data: Data;
  endpoint: string;
}

interface Stored {
  readonly name: string;
  readonly data: Data;
  readonly isOfClone: boolean;
  readonly isByHand: boolean;
  /** Its data was that of the first cluster, of a restore, or accepted. */
  readonly isWanted: boolean;
}

/** How a reader finds the cluster: as it is, down and never seen, or down with the first ID in a laptop's memory. */
export type Sight = "serving" | "unknown" | "first";

const firstId = "a1";

export class JobModel {
  readonly location = new Location();
  /** The oldest first. */
  readonly stored: Stored[] = [];
  readonly production: Cluster = { data: emptied(firstId, 1), endpoint: "host-1" };
  clone: Cluster | undefined;
  readonly #job = new Machine(false, { last: 1, daily: 2 });
  #now = Date.UTC(2027, 0, 1, 0, 30, 30);
  #lives = 1;
  #highest = 0n;
  #isWanted = true;

  pass(hours: number, writes: number): void {
    this.#now += hours * 3_600_000;
    for (const cluster of [this.production, this.clone]) if (cluster) cluster.data = written(cluster.data, writes);
    if (this.production.data.revision > this.#highest) this.#highest = this.production.data.revision;
  }

  present(): Stored[] {
    const names = new Set(this.location.names());
    return this.stored.filter(({ name }) => names.has(name));
  }

  /** The backups that have production's data. */
  wanted(): Stored[] {
    return this.present().filter(({ isOfClone, isWanted }) => isWanted && !isOfClone);
  }

  empty({ withFirstToken = false } = {}): void {
    if (this.wanted().length === 0) return;
    const life = ++this.#lives;
    this.production.data = emptied(withFirstToken ? firstId : `a${life}`, life);
    this.#isWanted = false;
  }

  /** @param back so many backups before the newest */
  restore({ back = 0, onNewHost = false } = {}): void {
    const data = this.#restored(back);
    if (data === undefined) return;
    this.production.data = data;
    if (onNewHost) this.production.endpoint = `host-${data.life}`;
    this.#isWanted = true;
  }

  makeClone(): void {
    const data = this.#restored(0);
    this.clone = data && { data, endpoint: "staging" };
  }

  #restored(back: number): Data | undefined {
    const wanted = this.wanted();
    const source = wanted.at(-1 - (back % wanted.length));
    const life = ++this.#lives;
    return source && restored(source.data, `a${life}`, life, this.#highest);
  }

  #storeOf({ data, endpoint }: Cluster, sight: Sight): Store {
    const clusterId = { serving: data.clusterId, unknown: undefined, first: firstId }[sight];
    // The model's manifests have the life as their hash.
    const serves = async ({ source }: Manifest) => sight === "serving" && source.hashKv === data.life;
    return this.#job.store(this.location.open(), {
      cluster: clusterId && `main-${clusterId}`,
      connected: { name: "main", clusterId },
      namedBy: "file",
      target: { name: "main", isNamed: true, endpoints: [endpoint], serves },
    });
  }

  async backUp({ isOfClone = false, isByHand = false, accept = false } = {}): Promise<void> {
    const cluster = isOfClone ? this.clone : this.production;
    if (cluster === undefined) return;
    const { data } = cluster;
    const store = this.#storeOf(cluster, "serving");
    const destination = await this.#job.begin(store, accept);
    const { name, manifest } = await this.#job.finish(destination, data, this.#now, accept, isByHand);
    this.#isWanted ||= accept;
    const isWanted = isOfClone || this.#isWanted;
    this.stored.push({ name, data, isOfClone, isByHand, isWanted });
    expect(manifest.stale === undefined, "only a loss of the data is a break, and each is one").toBe(isWanted);
    if (!isWanted) return;
    const before = this.present();
    await pruneBackups({ backups: async () => store });
    const left = this.present();
    const lastRegular = before.findLast((one) => one.data.life === data.life && one.isWanted && !one.isByHand);
    for (const gone of before.filter((one) => !left.includes(one))) {
      expect(gone.data.clusterId, "a backup of another ID was removed").toBe(data.clusterId);
      expect(gone.name, "the job's last backup was removed").not.toBe(lastRegular?.name);
    }
  }

  /** Judges the choice of a restore. @returns undefined when it asks for a name */
  async latest(sight: Sight): Promise<string | undefined> {
    const name = await readCatalogue(this.#storeOf(this.production, sight))
      .then((catalogue) => chooseBackup(catalogue, "latest").name)
      .catch((error: unknown) => {
        if (!(error instanceof QuorateError)) throw error;
        if (this.stored.length > 0) expect(error.message).not.toBe("there is no backup");
        return undefined;
      });
    if (name !== undefined) expect(name, "the latest backup lacks the newest data").toBe(this.wanted().at(-1)?.name);
    return name;
  }

  async copy(sight: Exclude<Sight, "serving">): Promise<void> {
    const newest = this.wanted().at(-1);
    if (newest === undefined) return;
    const offsite = new Location("/offsite");
    const to = offsite.open();
    const store = this.#storeOf(this.production, sight);
    await copyInto({ ...store, vaults: [...store.vaults, to] }, [to], undefined);
    expect(offsite.names(), "a copy lacks the newest data").toContain(newest.name);
  }
}
