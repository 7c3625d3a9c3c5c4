import { jsonIn } from "../../base/files/json.ts";
import { compareAt, viewOf } from "../../adapters/etcd/database/byte-view.ts";

/**
 * Patroni's keys, and what an old value of each does to a running Patroni. The sources are patroni/ha.py and
 * patroni/dcs of Patroni 4.1. This module is pure.
 */

export type PatroniRole =
  | "leader"
  | "sync"
  | "failover"
  | "failsafe"
  | "member"
  | "status"
  | "optime"
  | "history"
  | "initialize"
  | "config";

export interface PatroniName {
  /** The directory of one PostgreSQL cluster: /NAMESPACE/SCOPE/, and with Citus /NAMESPACE/SCOPE/GROUP/. */
  readonly scope: string;
  readonly role: PatroniRole;
}

/**
 * These keys are left out of old data, and the primary writes them again. The other keys protect the primary. A replica
 * asks the members for their position before it promotes itself, and finds them by their keys. `status`, `optime` and
 * `history` bar a replica that lags, and `status` keeps replication slots. `initialize` prevents a new initdb.
 */
export const harmOfOld: Readonly<Partial<Record<PatroniRole, string>>> = {
  // process_healthy_cluster promotes the holder without any comparison.
  leader: "Patroni would promote the leader of that time, however stale it is",
  // is_healthiest_node asks only the members that `sync` names.
  sync: "Patroni would elect a synchronous node of that time, and ignore a primary that is not among them",
  // manual_failover_process_no_leader lets the candidate win at once.
  failover: "Patroni would repeat a failover of that time, and promote its candidate unchecked",
  // is_healthiest_node keeps a node that `failsafe` lacks out of the race.
  failsafe: "Patroni would not elect a primary that has joined since",
};

const plainRoles: readonly PatroniRole[] = [
  "leader",
  "sync",
  "failover",
  "failsafe",
  "status",
  "history",
  "initialize",
  "config",
];

/** @returns the ways to read a name; there are two where a scope or a member is named like one of Patroni's keys */
export function readingsOf(name: string): PatroniName[] {
  if (!name.startsWith("/")) return [];
  const directory = name.slice(0, name.lastIndexOf("/") + 1);
  const last = name.slice(directory.length);
  const readings: PatroniName[] = [];
  if (directory.endsWith("/members/")) readings.push({ scope: directory.slice(0, -"members/".length), role: "member" });
  if (name.endsWith("/optime/leader")) readings.push({ scope: directory.slice(0, -"optime/".length), role: "optime" });
  const role = plainRoles.find((one) => one === last);
  if (role !== undefined) readings.push({ scope: directory, role });
  return readings;
}

const roleEndings = plainRoles.map((role) => viewOf(Buffer.from(`/${role}`)));
const membersEnding = viewOf(Buffer.from("/members"));

/** Says without making a string whether the name from `start` to before `end` is worth `readingsOf`. */
export function mayHaveReadings(bytes: DataView, start: number, end: number): boolean {
  let slash = end - 1;
  while (slash > start && bytes.getUint8(slash) !== 0x2f) slash -= 1;
  const standsAt = (at: number, part: DataView): boolean =>
    at >= start && compareAt(bytes, at, part, 0, part.byteLength) === 0;
  return (
    standsAt(slash - membersEnding.byteLength, membersEnding) ||
    roleEndings.some((ending) => ending.byteLength === end - slash && standsAt(slash, ending))
  );
}

/** Says whether only Patroni writes such a value. One such key shows that its whole scope is Patroni's. */
export function showsPatroni(role: PatroniRole, value: Uint8Array): boolean {
  const text = Buffer.from(value).toString();
  const fields = fieldsOf(text);
  if (role === "member") return "api_url" in fields && String(fields["conn_url"]).startsWith("postgres");
  if (role === "sync") return "leader" in fields && "sync_standby" in fields;
  if (role === "status") return typeof fields["optime"] === "number";
  if (role === "config") return "loop_wait" in fields && "ttl" in fields;
  // PostgreSQL's system identifier begins with the second of its initdb, which gives 19 digits from 2006 to 2043.
  return role === "initialize" && /^[5-9]\d{18}$/.test(text);
}

/**
 * Data in which none of these regular expressions matches has no key that `showsPatroni`. The last one is the end of a
 * key's name, in the database and in a request.
 */
export const signsOfPatroni: readonly string[] = [
  '"conn_url"',
  '"sync_standby"',
  '"optime"',
  '"loop_wait"',
  "/initialize[\x10\x12]",
];

/** Patroni clears `failover` and `sync` by writing an empty object. */
export const isCleared = (value: Uint8Array): boolean => ["", "{}"].includes(Buffer.from(value).toString());

export function fieldsOf(text: string): Readonly<Record<string, unknown>> {
  if (!text.startsWith("{")) return {};
  return (jsonIn(text) as Record<string, unknown> | undefined) ?? {};
}
