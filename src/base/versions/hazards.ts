/** The table of hazards: known faults by version, and what to do. hops.ts avoids those of severity "refuse". */
import { knownHazards, type Hazard, type Trigger } from "./known-hazards.ts";
import { versionRules } from "./known-versions.ts";
import { lineOf, minorsApart, oldestFirst, within } from "./versions.ts";

export type { Hazard } from "./known-hazards.ts";

export const hazards: readonly Hazard[] = [
  ...versionRules.map((rule) => ({
    next: "use the newest patch of a minor version that is maintained",
    ...{ ...rule, version: [rule], triggers: ["run", "patch", "upgrade", "downgrade"] as const },
  })),
  ...knownHazards,
];

export interface Occasion {
  readonly trigger: Trigger;
  /** Versions that the members run now. */
  readonly running?: readonly string[];
  /** Version that the members will run after a patch, an upgrade or a downgrade. */
  readonly target?: string;
  /** GOARCH; unless set, hazards of certain architectures are left out. */
  readonly arch?: string | undefined;
}

/** The hazards of an occasion, in the table's order. */
export const hazardsOf = (occasion: Occasion): Hazard[] => hazards.filter((hazard) => applies(hazard, occasion));

/** Why quorate does not install a version; undefined when it does. */
export const refusalOf = (target: string): Hazard | undefined =>
  hazardsOf({ trigger: "patch", target }).find(({ version, severity }) => version && severity === "refuse");

/** Whether the hazard never-written-on-3.4 applies to a cluster that leaves these versions. */
export const isNeverWritten = (running: readonly string[], revision: bigint | undefined): boolean =>
  revision !== undefined && revision <= 1n && running.some((version) => lineOf(version) === "3.4");

/** @throws Error when there is no such hazard, which is a bug in quorate */
export function hazardNamed(id: string): Hazard {
  const found = hazards.find((hazard) => hazard.id === id);
  if (found === undefined) throw new Error(`there is no hazard ${id}`);
  return found;
}

/** Hazards that the operator can accept under `etcd.accept`. */
export const acceptableHazards: readonly Hazard[] = hazards.filter(({ acceptable }) => acceptable === true);

/** Why an id cannot be accepted; undefined when it can. */
export function notAcceptable(id: string): string | undefined {
  const hazard = hazards.find((one) => one.id === id);
  if (hazard === undefined) return `there is no hazard called ${id}`;
  return hazard.acceptable === true ? undefined : `${id} cannot be accepted: ${hazard.next}`;
}

function applies(hazard: Hazard, { trigger, running = [], target, arch }: Occasion): boolean {
  const { version, shape, running: affected, target: targets } = hazard;
  const isOneOf = (versions: readonly string[], ranges: Hazard["version"]): boolean =>
    ranges === undefined || versions.some((one) => within(one, ranges));
  const to = target === undefined ? [] : [target];
  return (
    hazard.triggers.includes(trigger) &&
    (hazard.arch === undefined || (arch !== undefined && hazard.arch.includes(arch))) &&
    isOneOf(target === undefined ? running : to, version) &&
    isOneOf(running, affected) &&
    isOneOf(to, targets) &&
    (shape === undefined || isMixed(running, shape === "mixed" ? 0 : 1))
  );
}

/** Whether the oldest and the newest running version are more than `apart` minor versions apart. */
function isMixed(running: readonly string[], apart: number): boolean {
  const sorted = oldestFirst(running);
  const [lowest, highest] = [sorted[0], sorted.at(-1)];
  return lowest !== undefined && highest !== undefined && minorsApart(lowest, highest) > apart;
}
