/** The alarms of a cluster, with the names of the members that raised them. */
import type { Spec } from "../../../cluster-file/spec.js";
import { readListing } from "../member-list.js";
import { servingIn, type Observation } from "../observation.js";

export interface RaisedAlarm {
  readonly member: string;
  readonly kind: string;
}

/** @returns undefined when they are unknown */
export function raisedAlarms(spec: Spec, observation: Observation): RaisedAlarm[] | undefined {
  const serving = servingIn(observation.etcd);
  const lists = serving.map(({ alarms }) => alarms).filter((alarms) => alarms !== "unknown");
  const raised = lists.find(({ length }) => length > 0) ?? (lists.length === serving.length ? lists[0] : undefined);
  return raised?.map(({ memberId, kind }) => ({ member: nameOfId(spec, observation, memberId), kind }));
}

/** @returns the ID itself when no known member has it */
export function nameOfId(spec: Spec, observation: Observation, id: string): string {
  const { entries, unexpectedMembers } = readListing(spec, observation);
  return [...entries, ...unexpectedMembers].find(([, entry]) => entry.id === id)?.[0] ?? id;
}

export const alarmKinds = (alarms: readonly RaisedAlarm[]): string =>
  [...new Set(alarms.map(({ kind }) => kind))].join(" and ");
