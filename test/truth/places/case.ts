/** A case of the outside judge in containers or pods, from a seed. Nothing here knows a cause of quorate. */
import * as fc from "fast-check";
import { draw } from "../../support/draw.ts";

export const places = ["docker", "pods"] as const;

/** One member keeps its data, so the best way by hand keeps every acknowledged key. */
export interface PlaceCase {
  readonly seed: number;
  readonly place: (typeof places)[number];
  readonly version: string;
  /** With TLS and a password. */
  readonly isSecured: boolean;
  readonly survivor: string;
  /** In this order. Before each, a client writes new keys if the cluster takes them. */
  readonly faults: readonly Fault[];
}

export type Fault =
  | { readonly kind: "empty" | "damage" | "remove"; readonly member: string }
  | { readonly kind: "fill" };

const versions = ["3.5.30", "3.6.16"] as const;
const members = ["etcd-0", "etcd-1", "etcd-2"];

/** etcd refuses a removal while another member is down, and two emptied members may bootstrap again. */
const sequences: readonly (readonly Fault["kind"][])[] = [
  ["empty"],
  ["damage"],
  ["remove"],
  ["damage", "damage"],
  ["damage", "empty"],
  ["empty", "damage"],
  ["remove", "damage"],
  ["remove", "empty"],
  ["damage", "fill"],
  ["fill", "empty"],
];

export function placeCaseOf(place: PlaceCase["place"], seed: number): PlaceCase {
  const choices = fc.record({
    order: fc.shuffledSubarray(members, { minLength: members.length }),
    isSecured: fc.boolean(),
    version: fc.constantFrom(...versions),
  });
  const [{ order, ...layout }] = draw(choices, seed, 1) as [{ order: string[]; isSecured: boolean; version: string }];
  const [survivor = "", ...others] = order;
  // The sequences take turns, so that ten seeds in a row have each of them.
  const faults = sequences[seed % sequences.length]!.map((kind, index): Fault =>
    kind === "fill" ? { kind } : { kind, member: others[index]! },
  );
  return { seed, place, ...layout, survivor, faults };
}

export function describePlaceCase({ place, version, isSecured, faults }: PlaceCase): string {
  const steps = faults.map((fault) => (fault.kind === "fill" ? "fill the quota" : `${fault.kind} ${fault.member}`));
  const security = isSecured ? " with TLS and a password" : "";
  return `3 of etcd ${version}${security} in ${place} | ${steps.join("; ")} | doctor --fix`;
}
