/** Which spare takes the place of a host that is lost. Pure. */
import { leave, type Case, type Hold } from "./decision.js";

/** The words for a host that needs a spare, as clauses. */
export interface LostHost {
  readonly fault: string;
  /** What a person can do to keep the host. */
  readonly cure: string;
}

/**
 * No zone gets more members than the fullest had before. Among such spares, the emptiest zone comes first, then a
 * check that has passed, then the order of the file.
 * @returns its name, or why there is none
 */
export function chooseSpare(dead: string, { policy, memory, zones }: Case, { fault, cure }: LostHost): string | Hold {
  const countIn = (zone: string | undefined, except?: string): number =>
    Object.entries(zones).filter(([name, own]) => own === zone && name !== except).length;
  const mostInZone = Math.max(...Object.values(zones).map((zone) => countIn(zone)));
  const { spares } = policy;
  const apart = spares.filter(({ zone }) => countIn(zone, dead) < mostInZone);
  const isUnchecked = (name: string): number => Number(memory.spares[name] === undefined);
  const [best] = apart
    .filter(({ name }) => memory.spares[name]?.why === undefined)
    .sort((a, b) => countIn(a.zone, dead) - countIn(b.zone, dead) || isUnchecked(a.name) - isUnchecked(b.name));
  if (best !== undefined) return best.name;
  const next = `${cure}, or replace the host: see docs/guides/members.md#replace-a-host`;
  return leave("no-spare", `${fault}, and ${lack(spares.length, apart.length)}`, next);
}

function lack(spares: number, apart: number): string {
  if (spares === 0) return "there is no spare";
  return apart === 0 ? "no spare would keep the zones apart" : "no spare for it has passed its check";
}
