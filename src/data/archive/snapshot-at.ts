import { dirname } from "node:path";
import type { Transfer } from "../backup/fetch.ts";
import type { Manifest } from "../backup/manifest.ts";
import { demandScratchRoom } from "../backup/scratch-room.ts";
import type { Store } from "../backup/store.ts";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { hashKvOf } from "../../adapters/etcd/database/hash-kv.ts";
import { storeState } from "../../adapters/etcd/database/mvcc.ts";
import { findMoment, type Found, type Moment } from "./moment.ts";
import type { Reached } from "./events.ts";
import { replayTo, type Replaying } from "./replayed.ts";

export interface Replayed extends Reached {
  /** The backup's manifest with the revisions, the hash and the key count of the new file, for its proof. */
  readonly manifest: Manifest;
}

/** Write a snapshot of any moment to a new file with mode 0600. @throws like `findMoment` and `replayTo` */
export const snapshotAt = async (store: Store, moment: Moment & Transfer, path: string): Promise<Replayed> =>
  snapshotOf(store, await findMoment(store, moment), moment, path);

/** The same for a moment that was found already. @throws like `replayTo` */
export const snapshotOf = (store: Store, found: Found, transfer: Replaying, path: string): Promise<Replayed> =>
  replayTo(store, found, transfer, async (replay, reached) => {
    demandScratchRoom(dirname(path), replay.keyBytes(), { code: "E_NO_SPACE", subject: "the replayed snapshot" });
    await replay.write(path);
    return withBoltFile(path, (file) => {
      const [revision, compactRevision] = [`${reached.revision}`, `${storeState(file).compactRevision}`];
      const source = {
        revision,
        hashKv: hashKvOf(file, undefined, reached.backup.manifest.version),
        keys: replay.index.size,
      };
      return { ...reached, manifest: { ...reached.backup.manifest, revision, compactRevision, source } };
    });
  });
