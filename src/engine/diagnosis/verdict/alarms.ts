/** The alarms of a cluster, with the names of the members that raised them. */
import type { Connection } from "../../../cluster-file/connection.ts";
import { readListing } from "../../observe/member-list.ts";
import { servingIn, type Observation } from "../../observe/observation.ts";

export interface RaisedAlarm {
  readonly member: string;
  readonly kind: string;
}

/** @returns undefined when they are unknown */
export function raisedAlarms(connection: Connection, observation: Observation): RaisedAlarm[] | undefined {
  const serving = servingIn(observation.etcd);
  const lists = serving.map(({ alarms }) => alarms).filter((alarms) => alarms !== "unknown");
  const raised = lists.find(({ length }) => length > 0) ?? (lists.length === serving.length ? lists[0] : undefined);
  return raised?.map(({ memberId, kind }) => ({ member: nameOfId(connection, observation, memberId), kind }));
}

/** @returns the ID itself when no known member has it */
export function nameOfId(connection: Connection, observation: Observation, id: string): string {
  const { entries, unexpectedMembers } = readListing(connection, observation);
  return [...entries, ...unexpectedMembers].find(([, entry]) => entry.id === id)?.[0] ?? id;
}

export const alarmKinds = (alarms: readonly RaisedAlarm[]): string =>
  [...new Set(alarms.map(({ kind }) => kind))].join(" and ");
