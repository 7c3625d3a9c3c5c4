/** What an incident keeps besides its entries: each thing that has failed, and each cause. Pure. */
import type { StoredIncident } from "../../../jobs/heal/stored.ts";
import type { Sight } from "../../../jobs/heal/sight.ts";
import type { ApiState } from "../../../jobs/watch/api.ts";
import { isOutage } from "../outage.ts";
import type { Finding, IncidentCause, IncidentSign } from "../state.ts";

export type Sign = Omit<IncidentSign, "at">;

const mostSigns = 40;
const mostCauses = 20;

/** In an outage every member fails, so only those that do not respond are named then. */
export function signsIn(api: ApiState, { members, alarms }: Sight): Sign[] {
  const ofMembers = members.flatMap(({ name, state, seat }): Sign | [] => {
    if (state === "silent") return { id: `silent ${name}`, text: `${name} does not respond` };
    if (seat === "unlisted") return { id: `unlisted ${name}`, text: `${name} is not on the member list` };
    const isFailing = state === "failing" && !isOutage(api);
    return isFailing ? { id: `failing ${name}`, text: `${name} responds, and does not serve` } : [];
  });
  return [
    ...ofMembers,
    ...alarms.map((alarm) => ({ id: `alarm ${alarm}`, text: `etcd has raised the alarm ${alarm}` })),
    ...(isOutage(api) ? [{ id: "outage", text: api.verdict?.summary ?? "no member serves" }] : []),
  ];
}

/** A sign that comes and goes is entered once. */
export function withSigns(known: readonly IncidentSign[], seen: readonly IncidentSign[]): IncidentSign[] {
  const fresh = seen.filter(({ id }) => !known.some((one) => one.id === id));
  return [...known, ...fresh].slice(0, mostSigns);
}

export const sureness: Readonly<Record<IncidentCause["certainty"], number>> = { possible: 0, likely: 1, certain: 2 };

type Causes = NonNullable<StoredIncident["causes"]>;

/** Guesses are left out. A surer finding about the same members takes the place of a less sure one. */
export function withCauses(known: Causes, findings: readonly Finding[]): Causes {
  let causes = known;
  for (const { id, what, certainty, evidence, next, test, members } of findings) {
    const alike = causes.filter((one) => one.members.join() === members.join());
    if (certainty === "possible" || alike.some((one) => one.id === id)) continue;
    const outdone = alike.filter((one) => sureness[one.certainty] < sureness[certainty]);
    causes = [
      ...causes.filter((one) => !outdone.includes(one)),
      { id, what, certainty, evidence, next, test, members },
    ];
  }
  return causes.slice(0, mostCauses);
}

export const otherCausesOf = ({ cause, causes = [] }: StoredIncident): IncidentCause[] =>
  causes.filter(({ what }) => what !== cause?.what).map(({ members: _members, ...other }) => other);
