/** The versions of etcd whose roles do not hold: a client reads or changes keys that its user has no right to. */
import { knownHazards, type Hazard } from "./known-hazards.ts";
import { isExactVersion, newestFirst, oldestFirst, within } from "./versions.ts";

const faults = knownHazards.filter(({ breaksRoles }) => breaksRoles === true);

const faultsOf = (version: string): Hazard[] =>
  isExactVersion(version) ? faults.filter(({ running = [] }) => within(version, running)) : [];

export const hasWeakRoles = (version: string): boolean => faultsOf(version).length > 0;

export interface WeakRoles {
  readonly version: string;
  /** The oldest later version whose roles hold. */
  readonly sound: string;
  /** Such as "etcd 3.5.30 does not keep clients within their roles: …". It has no full stop. */
  readonly text: string;
}

/** @param versions those of the members @returns undefined when the roles hold on all of them */
export function weakRolesOf(versions: readonly string[]): WeakRoles | undefined {
  const weak = oldestFirst(versions.filter(hasWeakRoles));
  const [version] = weak;
  if (version === undefined) return undefined;
  const why = faultsOf(version).map(({ text }) => text);
  const text = `etcd ${version} does not keep clients within their roles: ${why.join("; ")}`;
  return { version, sound: firstSoundFrom(weak.at(-1) ?? version), text };
}

function firstSoundFrom(version: string): string {
  const ranges = faults.flatMap(({ running = [] }) => running).filter((range) => within(version, [range]));
  const [mended] = newestFirst(ranges.flatMap(({ below }) => below ?? []));
  return mended === undefined ? version : firstSoundFrom(mended);
}
