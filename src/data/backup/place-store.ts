/**
 * Members on machines have two default backup locations. `backup --ssh` writes to that of their place, and a backup
 * through their endpoints to the one that all clusters without a file share.
 */
import { isStale, type Catalogue } from "./backup.ts";
import { readCatalogue } from "./catalogue.ts";
import { ownAndEarlier } from "./owner.ts";
import type { Store } from "./store.ts";

/** @returns the store that has the cluster's newest backup; the shared one when that of the place has none */
export async function storeWithNewest(ofPlace: Store, shared: Store): Promise<Store> {
  const inPlace = await readCatalogue(ofPlace);
  if (inPlace.backups.length + inPlace.refused.length === 0) return shared;
  const inShared = ownAndEarlier(await readCatalogue(shared));
  return newestIn(inShared) > newestIn(inPlace) ? shared : ofPlace;
}

const newestIn = ({ backups }: Catalogue): string => backups.find((one) => !isStale(one))?.manifest.takenAt ?? "";
