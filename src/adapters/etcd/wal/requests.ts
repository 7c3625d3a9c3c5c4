/** Describes the request in a log entry (etcdserverpb.InternalRaftRequest). Values and passwords are left out. */
import { DeleteRangeRequest, PutRequest, TxnRequest } from "../proto/rpc.ts";
import { bytesAt, fieldsOf } from "./fields.ts";
import type { LogEntry } from "./raft-log.ts";

export interface LoggedRequest {
  readonly index: bigint;
  /** Such as "put" or "transaction". */
  readonly what: string;
  /** Keys that it may change, of both branches of a transaction; a range is "FIRST..END". */
  readonly keys: readonly string[];
  /** It may create a revision. */
  readonly writes: boolean;
}

const field = { put: 4, delete: 5, transaction: 6, compaction: 7, "lease grant": 8, "lease revocation": 9, alarm: 10 };

/** Sets the name and client URLs of a member. */
const memberAttributes = 1_301;

/** The ID and the header, which every request may have. */
const envelope: readonly number[] = [1, 100];

/** Each `endpoint health` lists the alarms, and that goes through the log. */
function isKnownRead(fields: NonNullable<ReturnType<typeof fieldsOf>>): boolean {
  const [only, ...others] = [...fields.keys()].filter((number) => !envelope.includes(number));
  if (only !== field.alarm || others.length > 0) return false;
  // The action GET is 0, which protobuf leaves out. The member and the kind of alarm only filter the list.
  const request = fieldsOf(bytesAt(fields, field.alarm));
  return request !== undefined && [...request.keys()].every((number) => number === 2 || number === 3);
}

/** v3: the database. v2: keys or users of the v2 API. members: the member list, or /0 in the v2 store. */
export function storeChangedBy({ isChange, data }: LogEntry): "v3" | "v2" | "members" | "none" {
  if (isChange) return "members";
  if (data.length === 0) return "none";
  const fields = fieldsOf(data);
  if (fields !== undefined && isKnownRead(fields)) return "none";
  if (fields?.has(2) !== true) return fields?.has(memberAttributes) === true ? "members" : "v3";
  // A request without a path expires keys.
  return /^\/0(\/|$)/.test(Buffer.from(bytesAt(fields, 3)).toString()) ? "members" : "v2";
}

/**
 * Extended regular expressions, of which one matches every write of the v2 API in a segment: its method, the length of
 * its path, and a path below /1 or /2. A shorter sign would match encrypted values by chance.
 */
export const signsOfV2Writes: readonly string[] = ["\x03PUT", "\x04POST", "\x06DELETE"].map(
  (method) => `\x12${method}\x1a.{1,3}/[12]`,
);

/** The requests that switch authentication, or change a user or a role. The others of that range only read. */
const accessChanges: readonly number[] = [1_000, 1_011, 1_100, 1_101, 1_103, 1_104, 1_105, 1_200, 1_201, 1_203, 1_204];

/** Whether it may change what a client has stored: keys of either API, users or roles. */
export function isWrite(entry: LogEntry): boolean {
  const { writes, keys } = requestIn(entry);
  if (writes || keys.length > 0) return true;
  const fields = entry.isChange ? undefined : fieldsOf(entry.data);
  return accessChanges.some((number) => fields?.has(number) === true);
}

export function requestIn({ index, isChange, data }: LogEntry): LoggedRequest {
  if (isChange) return { index, what: "change of the member list", keys: [], writes: false };
  const fields = fieldsOf(data);
  // Requests of the v2 API, which members use among themselves, have a method in field 2 and other fields after it.
  const v2Key = /^\/1(\/.*)/s.exec(fields?.has(2) === true ? Buffer.from(bytesAt(fields, 3)).toString() : "")?.[1];
  if (v2Key !== undefined) return { index, what: "v2 request", keys: [v2Key], writes: false };
  const numbers = fields === undefined || fields.has(2) ? [] : [...fields.keys()];
  const other = numbers.some((one) => one >= 1_000 && one < 1_300) ? "request about users or roles" : "internal entry";
  const [what, number] = Object.entries(field).find(([, one]) => numbers.includes(one)) ?? [other, 0];
  const body = bytesAt(fields, number);
  let keys: string[];
  try {
    keys = keysOf([PutRequest, DeleteRangeRequest, TxnRequest][number - field.put]?.decode(body));
  } catch {
    return { index, what: `${what} that cannot be decoded`, keys: [], writes: true };
  }
  return { index, what, keys: [...new Set(keys)], writes: keys.length > 0 || number === field["lease revocation"] };
}

function keysOf(write: PutRequest | DeleteRangeRequest | TxnRequest | undefined): string[] {
  if (write === undefined) return [];
  if ("success" in write)
    return [...write.success, ...write.failure].flatMap(({ request }) =>
      request?.$case === "requestRange" ? [] : keysOf(request?.value),
    );
  const ends = "rangeEnd" in write && write.rangeEnd.length > 0 ? [write.key, write.rangeEnd] : [write.key];
  return [ends.map((bytes) => Buffer.from(bytes).toString()).join("..")];
}
