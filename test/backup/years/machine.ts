/** A machine that takes backups: with today's code, or as the releases did that knew nothing of unknown keys. */
import { generateKeyPairSync, type KeyObject } from "node:crypto";
import { sha256Of } from "../../../src/base/files/digest.ts";
import { backupDefaults, type Keep } from "../../../src/cluster-file/backup-spec.ts";
import { prepareDestination, storeAttempt, type Destination } from "../../../src/data/backup/destination.ts";
import type { Manifest } from "../../../src/data/backup/manifest.ts";
import { folderOf, manifestOf, numberOf } from "../../../src/data/backup/names.ts";
import { writeSigned } from "../../../src/data/backup/signed.ts";
import type { Vault } from "../../../src/adapters/vault/vault.ts";
import { readCatalogue } from "../../../src/data/backup/catalogue.ts";
import type { Store } from "../../../src/data/backup/store.ts";
import { lineageOfBackup } from "../../../src/jobs/backup/backup-lineage.ts";
import { sourceOf, type Data } from "./model-etcd.ts";

export class Machine {
  readonly key = generateKeyPairSync("ed25519");
  readonly trusted = new Set<KeyObject>([this.key.publicKey]);
  /** Milliseconds by which its clock is ahead. */
  skewMs = 0;
  isReleased: boolean;
  readonly keep: Keep;

  constructor(isReleased: boolean, keep: Keep) {
    this.isReleased = isReleased;
    this.keep = keep;
  }

  store(vault: Vault, owner: Pick<Store, "cluster" | "connected" | "namedBy" | "target">): Store {
    const keys = {
      signer: async () => this.key.privateKey,
      trusted: async () => [...this.trusted],
      recipients: [],
      allowUnsigned: false,
      envelope: async () => undefined,
      fileKey: () => Promise.reject(new Error("nothing is encrypted")),
    };
    const settings = { ...backupDefaults, to: [], verify: false, keep: this.keep };
    return { ...owner, vaults: [vault], keys, settings, records: undefined, close: async () => undefined };
  }

  /** Reads the location. Other machines may store backups before `finish` is called. */
  async begin(store: Store, acceptBreak: boolean): Promise<Destination> {
    const destination = await prepareDestination(store, { acceptBreak });
    if (!this.isReleased) return destination;
    const { backups, others } = await readCatalogue(store);
    const highestFirst = backups.toSorted((a, b) => numberOf(b.name) - numberOf(a.name));
    const number = 1 + Math.max(0, ...[...backups, ...(others?.backups ?? [])].map(({ name }) => numberOf(name)));
    const last = highestFirst.find(({ manifest }) => manifest.stale === undefined);
    return { ...destination, number, last, follows: undefined, breaks: [], namesakes: [] };
  }

  async finish(destination: Destination, data: Data, trueTime: number, acceptBreak: boolean, extra = false) {
    const { store, series, follows } = destination;
    const now = trueTime + this.skewMs;
    const judged = await lineageOfBackup({ ...destination, records: {}, source: sourceOf(data), acceptBreak });
    return storeAttempt(destination, now, async (name) => {
      const part = { name: `${folderOf(name)}snapshot.db`, sha256: sha256Of(""), size: 0, plainSize: 0 };
      await store.vaults[0]!.create(part.name, []);
      const revision = `${data.revision}`;
      const manifest: Manifest = {
        ...judged,
        ...(!this.isReleased && { series, follows, extra }),
        ...(this.isReleased && { lineage: { ...judged.lineage, since: undefined, endpoints: undefined } }),
        cluster: store.cluster!,
        clusterId: data.clusterId,
        takenAt: new Date(now).toISOString(),
        member: "a",
        version: "3.5.30",
        tool: "0.1.0",
        revision,
        compactRevision: `${data.revision - 1n}`,
        raftTerm: `${data.raftTerm}`,
        raftIndex: `${data.raftIndex}`,
        source: { revision, hashKv: data.life, keys: Object.keys(data.keys).length },
        parts: { snapshot: part, context: part },
      };
      await writeSigned(store, store.vaults[0]!, manifestOf(name), manifest);
      return manifest;
    });
  }
}
