/**
 * The API server's records of the addresses and node ports that Services have: bitmaps below `ranges/`, and from 1.33 on
 * an IPAddress for each address. Without them it would give the same ones to the next Service.
 */
import { randomUUID } from "node:crypto";
import { KeyValue } from "../../../adapters/etcd/proto/kv.ts";
import { editedValue } from "../decode/edit-value.ts";
import { listAt, textAt } from "../json.ts";
import { keyOf } from "../object-key.ts";
import { deletionOf, readItem, readItems, type Item, type Sides } from "./item.ts";
import type { PlannedKey } from "./planned-key.ts";
import { addressText, includes, isIpv6Number, rangeOf, type Range } from "./ranges.ts";

export interface Allocations {
  readonly portBitmap: Item | undefined;
  readonly addressBitmaps: readonly Item[];
  readonly addressObjects: readonly Item[];
  readonly portRanges: readonly Range[];
  readonly addressRanges: readonly Range[];
}

const rangeOfBitmap = (bitmap: Item | undefined): Range[] => {
  const range = rangeOf(textAt(bitmap?.json, "range"));
  return range === undefined ? [] : [range];
};

export async function readAllocations({ root, living }: Sides): Promise<Allocations> {
  const bitmap = (name: string): Promise<Item | undefined> => readItem(living, root, `${root}ranges/${name}`);
  const portBitmap = await bitmap("servicenodeports");
  const addressBitmaps = [await bitmap("serviceips"), await bitmap("secondaryserviceips")].flatMap((one) => one ?? []);
  const networks = (await readItems(living, root, `${root}servicecidrs/`))
    .filter((network) => deletionOf(network) === "")
    .flatMap(({ json }) => listAt(json, "spec", "cidrs").flatMap((cidr) => rangeOf(textAt(cidr)) ?? []));
  return {
    portBitmap,
    addressBitmaps,
    addressObjects: await readItems(living, root, `${root}ipaddresses/`),
    portRanges: rangeOfBitmap(portBitmap),
    addressRanges: networks.length > 0 ? networks : addressBitmaps.flatMap(rangeOfBitmap),
  };
}

/** The bitmap with these numbers, if it lacks one. Its data is one big-endian integer. */
export function bitmapWith(bitmap: Item | undefined, numbers: Iterable<bigint>): PlannedKey[] {
  const [range] = rangeOfBitmap(bitmap);
  if (bitmap === undefined || range === undefined) return [];
  const before = BigInt(`0x0${Buffer.from(textAt(bitmap.json, "data"), "base64").toString("hex")}`);
  let bits = before;
  for (const number of numbers) {
    const offset = number - range.first;
    if (includes(range, number) && offset < (isIpv6Number(number) ? 65_535n : 1n << 24n)) bits |= 1n << offset;
  }
  if (bits === before) return [];
  const hex = bits.toString(16);
  const data = Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, "hex").toString("base64");
  const value = editedValue(bitmap.kv.value, [{ path: ["data"], value: data }]);
  return [{ kv: KeyValue.create({ key: bitmap.kv.key, value }), before: bitmap.kv }];
}

/**
 * The IPAddress of a Service, if the cluster has such objects and lacks this one. The API server reads JSON too.
 * @param now it removes one without a Service only after a minute
 */
export function addressObjectOf(
  root: string,
  { addressObjects }: Allocations,
  address: bigint,
  service: Item,
  now: number,
): PlannedKey[] {
  const name = addressText(address);
  const [sample] = addressObjects;
  if (sample === undefined || addressObjects.some((one) => one.name === name)) return [];
  const labels = {
    "ipaddress.kubernetes.io/ip-family": isIpv6Number(address) ? "IPv6" : "IPv4",
    "ipaddress.kubernetes.io/managed-by": "ipallocator.k8s.io",
  };
  const object = {
    apiVersion: textAt(sample.json, "apiVersion"),
    kind: "IPAddress",
    metadata: { name, uid: randomUUID(), creationTimestamp: `${new Date(now).toISOString().slice(0, 19)}Z`, labels },
    spec: { parentRef: { group: "", resource: "services", namespace: service.namespace, name: service.name } },
  };
  const key = Buffer.from(keyOf(root, { resource: "ipaddresses", namespace: undefined, name }));
  return [{ kv: KeyValue.create({ key, value: Buffer.from(JSON.stringify(object)) }), before: undefined }];
}
