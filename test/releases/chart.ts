/** The StatefulSet in the shape of Bitnami's chart whose migration is stored. */
import type { SetManifest } from "../../src/platforms/bitnami/migration/manifests.ts";
import { bitnamiImage, BitnamiPlace, loadImage } from "../lab/bitnami-shape.ts";
import type { PodsLab } from "../harness/drivers/pods.ts";
import { etcdImage } from "../lab/images.ts";

export const official = etcdImage("3.5.30");
export const forward = ["--image", official.name, "--yes", "--name", "etcd"];

export async function chartIn(site: PodsLab): Promise<BitnamiPlace> {
  const version = "3.5.16";
  await Promise.all([bitnamiImage(version), official].map((image) => loadImage(site, image)));
  const place = new BitnamiPlace(site, "solo", { version, members: 1 }, "10.96.0.51");
  await place.create();
  return place;
}

export interface StoredMigration {
  /** The StatefulSet's `spec` before the migration, and as the release has left it. */
  readonly before: SetManifest["spec"];
  readonly after: SetManifest["spec"];
  readonly secret: { readonly name: string; readonly labels: object };
  readonly record: string;
}

/** What differs between labs, by the word that stands for it in a stored migration. */
export async function namesOf(place: BitnamiPlace): Promise<[word: string, name: string][]> {
  const uid = await place.kubectl(["get", "statefulset/etcd", "--output=jsonpath={.metadata.uid}"]);
  return Object.entries({ "SET-UID": uid, "OLD-IMAGE": place.image.name });
}
