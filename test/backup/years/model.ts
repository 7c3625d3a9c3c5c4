/** Two clusters and their machines on one location. It knows the true order and data of every backup by itself. */
import { expect } from "vitest";
import type { Vault } from "../../../src/adapters/vault/vault.ts";
import type { Keep } from "../../../src/cluster-file/backup-spec.ts";
import { QuorateError } from "../../../src/base/errors/errors.ts";
import { readCatalogue } from "../../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../../src/data/backup/choose.ts";
import type { Store } from "../../../src/data/backup/store.ts";
import { fillLocations } from "../../../src/jobs/backup/copy-backups.ts";
import { changePin } from "../../../src/jobs/backup/pin-backup.ts";
import { pruneBackups } from "../../../src/jobs/backup/prune-backups.ts";
import { clock } from "../../../src/world/real-clock.ts";
import { Machine } from "./machine.ts";
import { Killed, Location } from "./memory-vault.ts";
import { emptied, recovered, restored, written, type Data } from "./model-etcd.ts";

export interface Setting {
  readonly hasFile: boolean;
  readonly keep: Keep;
  /** The machines run a release until the event "update". */
  readonly beginsReleased: boolean;
}

export interface Stored {
  readonly name: string;
  readonly cluster: string;
  readonly isStaging: boolean;
  readonly data: Data;
  readonly writer: Machine;
  /** Its writer has marked it as after a break, and has exited with 3. */
  readonly isMarked: boolean;
  /** By the writer's clock. */
  readonly at: number;
}

export class Model {
  readonly location = new Location();
  readonly offsite = new Location("/offsite");
  /** The names of the backups that are pinned. */
  readonly pinned = new Set<string>();
  /** The oldest first, in the order of their snapshots. */
  readonly stored: Stored[] = [];
  readonly machines: Machine[] = [];
  now = Date.UTC(2027, 0, 1, 0, 30, 30);
  data = emptied("a1", 1);
  /** The lives that the operator has made by a repair, or has accepted. */
  readonly #wanted = new Set<number>();
  readonly #everyMachine: Machine[] = [];
  #staging = emptied("b1", 0);
  #highest = 0n;
  #isReleased: boolean;
  readonly setting: Setting;

  constructor(setting: Setting) {
    this.setting = setting;
    this.#isReleased = setting.beginsReleased;
    for (const place of [0, 1, 2]) this.replaceMachine(place);
  }

  pass(hours: number, writes: number): void {
    this.now += hours * 3_600_000;
    if (writes > 0) this.data = written(this.data, writes);
    if (this.data.revision > this.#highest) this.#highest = this.data.revision;
  }

  replaceMachine(place: number): void {
    const machine = new Machine(this.#isReleased, this.setting.keep);
    this.machines[place] = machine;
    this.#everyMachine.push(machine);
  }

  trustAll(machine: Machine): void {
    for (const { key } of this.#everyMachine) machine.trusted.add(key.publicKey);
  }

  update(): void {
    this.#isReleased = false;
    for (const machine of this.machines) machine.isReleased = false;
  }

  empty(): void {
    this.data = emptied(this.data.clusterId, this.data.life + 1);
  }

  recover(): void {
    this.data = recovered(this.data, this.data.life + 1);
    this.#wanted.add(this.data.life);
  }

  restore(choice: number): void {
    const own = this.present().filter(({ isStaging }) => !isStaging);
    if (own.length === 0) return;
    const life = this.data.life + 1;
    this.data = restored(own[choice % own.length]!.data, `a${life}`, life, this.#highest);
    this.#wanted.add(life);
  }

  storeOf(machine: Machine, { isStaging = false, changes = Infinity } = {}): Store {
    const { clusterId } = isStaging ? this.#staging : this.data;
    const owner = this.setting.hasFile
      ? { cluster: isStaging ? "staging" : "prod" }
      : { cluster: `etcd-${clusterId}`, connected: { name: "etcd", clusterId } };
    return machine.store(this.location.open(changes), owner);
  }

  present(): Stored[] {
    const names = new Set(this.location.names());
    return this.stored.filter(({ name }) => names.has(name));
  }

  /** All writers read the location before the first one stores. @param changes after so many, each is killed */
  async backUp(writers: readonly Machine[], { isStaging = false, accept = false, changes = Infinity } = {}) {
    const stores = writers.map((writer) => this.storeOf(writer, { isStaging, changes }));
    const begun = await Promise.all(writers.map((writer, index) => writer.begin(stores[index]!, accept)));
    for (const [index, writer] of writers.entries()) {
      if (index > 0) this.pass(0, 1);
      this.#staging = written(this.#staging, 7);
      const data = isStaging ? this.#staging : this.data;
      // The writer that has begun last gets its snapshot first.
      const backup = await writer.finish(begun[index]!, data, this.now - index, accept).catch(unlessKilled);
      if (backup === undefined) continue;
      const { cluster, stale, takenAt } = backup.manifest;
      const isMarked = stale !== undefined;
      this.stored.push({ name: backup.name, cluster, isStaging, data, writer, isMarked, at: Date.parse(takenAt) });
      if (accept) this.#wanted.add(data.life);
      if (!isMarked && !writer.isReleased) await this.prune(stores[index]!);
    }
  }

  /** Pins one of the backups that the machine trusts, or ends the pin of one. */
  async togglePin(machine: Machine, choice: number): Promise<void> {
    const store = this.storeOf(machine);
    const { backups } = await readCatalogue(store);
    const name = backups[choice % backups.length]?.name;
    if (name === undefined) return;
    const label = this.pinned.delete(name) ? undefined : `before-${name}`;
    const world = { backups: async () => store, clock: { ...clock, now: () => this.now + machine.skewMs } };
    await changePin(world, name, label === undefined ? undefined : { label });
    if (label === undefined) return;
    this.pinned.add(name);
    expect(chooseBackup(await readCatalogue(store), label).name).toBe(name);
  }

  /** Fills the second location, which is away at all other times. @param changes after so many, a first attempt is killed */
  async copy(machine: Machine, changes: number): Promise<void> {
    const own = this.storeOf(machine);
    const { url } = this.offsite;
    const settings = {
      ...own.settings,
      to: [{ kind: "folder", url, path: url, keep: { last: 1, monthly: 6 } }],
    } as const;
    const storeWith = (to: Vault): Store => ({ ...own, settings, vaults: [...own.vaults, to] });
    const fill = (to: Vault) => fillLocations(storeWith(to), [to]);
    await fill(this.offsite.open(changes)).catch(unlessKilled);
    for (const name of this.offsite.names())
      expect(this.offsite.objects.has(`backups/${name}/snapshot.db`), "a copy lacks its data").toBe(true);
    expect((await fill(this.offsite.open())).problems).toEqual([]);
    await this.prune(storeWith(this.offsite.open()));
    const trusted = (await readCatalogue(own)).backups.map(({ name }) => name);
    for (const name of trusted.filter((one) => this.pinned.has(one))) expect(this.offsite.names()).toContain(name);
    await fill(this.offsite.open());
    await this.prune(storeWith(this.offsite.open()));
    expect((await fill(this.offsite.open())).copied, "copies and retention undo each other").toEqual([]);
  }

  /** Judges what retention has removed, also when it was killed. */
  async prune(store: Store, oldHistory = false): Promise<void> {
    const before = this.present();
    await pruneBackups({ backups: async () => store }, { oldHistory }).catch(unlessKilled);
    const left = this.present();
    const counted = before.filter(({ cluster, isMarked }) => cluster === store.cluster && !isMarked);
    for (const gone of before.filter((one) => !left.includes(one))) {
      expect(gone.cluster, "a backup of another cluster was removed").toBe(store.cluster);
      expect(this.pinned, "a pinned backup was removed").not.toContain(gone.name);
      if (gone.isMarked || left.some((one) => !one.isMarked && one.data === gone.data)) continue;
      expect(gone.name, "the newest backup was removed").not.toBe(counted.at(-1)?.name);
      const lastOfLife = counted.findLast(({ data }) => data.life === gone.data.life);
      if (!oldHistory) expect(gone.name, "the last backup before a loss was removed").not.toBe(lastOfLife?.name);
    }
  }

  /** Judges the backup that a machine takes for the latest. @returns undefined when it asks for a name */
  async latest(machine: Machine): Promise<Stored | undefined> {
    const store = this.storeOf(machine);
    const name = await readCatalogue(store)
      .then((catalogue) => chooseBackup(catalogue, "latest").name)
      .catch((error: unknown) => (error instanceof QuorateError ? undefined : Promise.reject(error)));
    const chosen = this.stored.find((one) => one.name === name);
    if (chosen === undefined) return undefined;
    expect(chosen.isStaging, "the latest backup is another cluster's").toBe(false);
    const known = this.present().filter(
      ({ cluster, isMarked, writer }) =>
        cluster === chosen.cluster && !isMarked && machine.trusted.has(writer.key.publicKey),
    );
    const { life } = chosen.data;
    const newest = known.findLast(
      ({ data }) => data.life === life || (data.life > life && this.#wanted.has(data.life)),
    );
    expect(chosen.data, `the latest backup is ${chosen.name}, and not ${newest?.name}`).toBe(newest?.data);
    if (!this.#wanted.has(life))
      expect(known[0]?.data.life, `the latest backup is ${chosen.name}, from after a loss that nobody knows of`).toBe(
        life,
      );
    return chosen;
  }
}

function unlessKilled(error: unknown): undefined {
  if (error instanceof Killed) return undefined;
  throw error;
}
