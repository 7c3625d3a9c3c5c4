/** A Service gets its addresses and node ports back, or free ones where another Service has them by now. */
import { listAt, textAt, valueAt, type JsonPath } from "../json.ts";
import { addressObjectOf, bitmapWith, readAllocations, type Allocations } from "./allocations.ts";
import { giveUp, isRestored, readItems, type Item, type Sides } from "./item.ts";
import type { PlannedKey } from "./planned-key.ts";
import { addressNumber, addressText, freeIn, includes, isIpv6Number, type Range } from "./ranges.ts";

/** Something that only one Service can have. */
interface Scarce {
  readonly noun: string;
  readonly ranges: readonly Range[];
  /** "NAMESPACE/NAME" of the Service that has each number. */
  readonly holders: Map<bigint, string>;
  pathsIn(service: Item): JsonPath[];
  valueOf(number: bigint): string | number;
}

const titleOf = ({ namespace, name }: Item): string => `${namespace}/${name}`;

function numberAt({ json }: Item, path: JsonPath): bigint | undefined {
  const value = valueAt(json, ...path);
  return typeof value === "number" ? BigInt(value) || undefined : addressNumber(textAt(value));
}

const numbersOf = (service: Item, scarce: Scarce): Set<bigint> =>
  new Set(scarce.pathsIn(service).flatMap((path) => numberAt(service, path) ?? []));

function scarceOf({ addressRanges, portRanges, addressObjects }: Allocations): [addresses: Scarce, ports: Scarce] {
  const holders = new Map<bigint, string>();
  for (const { name, json } of addressObjects) {
    const parent = valueAt(json, "spec", "parentRef");
    holders.set(addressNumber(name) ?? -1n, `${textAt(parent, "namespace")}/${textAt(parent, "name")}`);
  }
  const addresses: Scarce = {
    noun: "address",
    ranges: addressRanges,
    holders,
    pathsIn: ({ json }) => [
      ["spec", "clusterIP"],
      ...listAt(json, "spec", "clusterIPs").map((_, index) => ["spec", "clusterIPs", index]),
    ],
    valueOf: addressText,
  };
  const ports: Scarce = {
    noun: "node port",
    ranges: portRanges,
    holders: new Map(),
    pathsIn: ({ json }) => [
      ["spec", "healthCheckNodePort"],
      ...listAt(json, "spec", "ports").map((_, index) => ["spec", "ports", index, "nodePort"]),
    ],
    valueOf: Number,
  };
  return [addresses, ports];
}

/** Edits the restored Services. @returns the records of what they get */
export async function fitServices(items: readonly Item[], sides: Sides, now: number): Promise<PlannedKey[]> {
  const wanted = items.filter((item) => isRestored(item) && item.resource === "services");
  if (wanted.length === 0) return [];
  const { root, living } = sides;
  const others = await readItems(living, root, `${root}services/specs/`);
  const allocations = await readAllocations(sides);
  const { portBitmap, addressBitmaps, addressObjects } = allocations;
  const records = [...others, ...addressObjects, ...addressBitmaps, ...(portBitmap ? [portBitmap] : [])];
  const unread = records.find(({ json }) => json === undefined);
  for (const service of wanted) {
    if (service.json === undefined) giveUp(service, "it is encrypted, so its addresses cannot be checked");
    else if (unread !== undefined)
      giveUp(service, `its addresses cannot be checked, since ${unread.key} is not decoded`);
  }
  const [addresses, ports] = scarceOf(allocations);
  const givenAddresses = giveOut(addresses, wanted.filter(isRestored), others);
  const givenPorts = giveOut(ports, wanted.filter(isRestored), others);
  for (const service of wanted.filter(isRestored)) releaseBalancer(service, others);
  const kept = [...givenAddresses].filter(([, service]) => isRestored(service));
  return [
    ...bitmapWith(portBitmap, givenPorts.keys()),
    ...addressBitmaps.flatMap((bitmap) => bitmapWith(bitmap, new Map(kept).keys())),
    ...kept.flatMap(([address, service]) => addressObjectOf(root, allocations, address, service, now)),
  ];
}

function giveOut(scarce: Scarce, services: readonly Item[], others: readonly Item[]): Map<bigint, Item> {
  const { noun, holders, valueOf } = scarce;
  for (const other of others) for (const number of numbersOf(other, scarce)) holders.set(number, titleOf(other));
  const wishes = new Set(services.flatMap((service) => [...numbersOf(service, scarce)]));
  const given = new Map<bigint, Item>();
  for (const service of services) {
    const isHeld = (number: bigint): boolean => (holders.get(number) ?? titleOf(service)) !== titleOf(service);
    for (const number of numbersOf(service, scarce)) {
      const ranges = scarce.ranges.filter(({ first }) => isIpv6Number(first) === isIpv6Number(number));
      const isOutside = scarce.ranges.length > 0 && !ranges.some((range) => includes(range, number));
      if (!isHeld(number) && !isOutside) {
        given.set(number, service);
        continue;
      }
      const why = isOutside ? "is outside of the cluster's range" : `belongs to ${holders.get(number)} now`;
      const free = freeIn(ranges, (one) => isHeld(one) || wishes.has(one) || given.has(one));
      if (free === undefined) {
        giveUp(service, `its ${noun} ${valueOf(number)} ${why}, and no other is free`);
        break;
      }
      given.set(free, service);
      service.notes.push(`${noun} ${valueOf(free)}, since ${valueOf(number)} ${why}`);
      for (const path of scarce.pathsIn(service))
        if (numberAt(service, path) === number) service.edits.push({ path, value: valueOf(free) });
    }
  }
  return new Map([...given].filter(([, service]) => isRestored(service)));
}

/** kube-proxy would lead the traffic for the other Service's load balancer to this one. */
function releaseBalancer(service: Item, others: readonly Item[]): void {
  const path = ["status", "loadBalancer", "ingress"];
  const addressesOf = ({ json }: Item): string[] => listAt(json, ...path).flatMap((one) => textAt(one, "ip") || []);
  const own = addressesOf(service);
  const other = own.length === 0 ? undefined : others.find((one) => addressesOf(one).some((ip) => own.includes(ip)));
  if (other === undefined) return;
  service.edits.push({ path, value: undefined });
  service.notes.push(`without the address of its load balancer, which belongs to ${titleOf(other)} now`);
}
