/** The requests in a log entry that decide what becomes of keys (etcdserverpb.InternalRaftRequest). */
import type { Grant } from "../../../cluster-file/grant.ts";
import { grantOf } from "../member-auth.ts";
import { Permission } from "../proto/auth.ts";
import {
  AlarmRequest,
  AlarmRequest_AlarmAction,
  AlarmType,
  DeleteRangeRequest,
  LeaseGrantRequest,
  LeaseRevokeRequest,
  PutRequest,
  TxnRequest,
  type AlarmMember,
  type RequestOp,
} from "../proto/rpc.ts";
import { bytesAt, fieldsOf, numberAt, type Fields } from "./fields.ts";
import type { LogEntry } from "./raft-log.ts";

/** A request without credentials has the user "" and the revision 0. */
export interface Sender {
  readonly user: string;
  /** The revision of the users and roles at which the credentials were checked. */
  readonly authRevision: bigint;
}

/** A logged change has no password. */
export type LoggedAuthChange =
  | { readonly what: "enable" | "disable" }
  | { readonly what: "add-user" | "drop-user" | "set-password"; readonly user: string }
  | { readonly what: "give-role" | "take-role"; readonly user: string; readonly role: string }
  | { readonly what: "add-role" | "drop-role"; readonly role: string }
  | { readonly what: "grant" | "revoke"; readonly role: string; readonly grant: Grant };

export type KeyRequest =
  /** A write is decoded on demand, since one of the two readings of a WAL needs only its sender. */
  | { readonly kind: "write"; readonly operation: () => RequestOp }
  | { readonly kind: "compact"; readonly revision: bigint }
  | { readonly kind: "grant"; readonly lease: bigint; readonly ttl: bigint }
  | { readonly kind: "revoke"; readonly lease: bigint }
  | { readonly kind: "alarm"; readonly alarm: AlarmMember; readonly isRaised: boolean }
  | { readonly kind: "auth"; readonly change: LoggedAuthChange };

export interface SentRequest {
  readonly index: bigint;
  readonly sender: Sender;
  readonly request: KeyRequest;
}

const v2Field = 2;
const headerField = 100;

const textAt = (body: Uint8Array, field: number, encoding: BufferEncoding = "utf8"): string =>
  Buffer.from(bytesAt(fieldsOf(body), field)).toString(encoding);
const write = (decode: () => RequestOp["request"]): KeyRequest => ({
  kind: "write",
  operation: () => ({ request: decode() }),
});
const auth = (change: LoggedAuthChange): KeyRequest => ({ kind: "auth", change });

const byField: Readonly<Record<number, (body: Uint8Array) => KeyRequest | undefined>> = {
  4: (body) => write(() => ({ $case: "requestPut", value: PutRequest.decode(body) })),
  5: (body) => write(() => ({ $case: "requestDeleteRange", value: DeleteRangeRequest.decode(body) })),
  6: (body) => write(() => ({ $case: "requestTxn", value: TxnRequest.decode(body) })),
  7: (body) => ({ kind: "compact", revision: numberAt(fieldsOf(body), 1) }),
  8: (body) => {
    const { ID: lease, TTL: ttl } = LeaseGrantRequest.decode(body);
    return { kind: "grant", lease, ttl };
  },
  9: (body) => ({ kind: "revoke", lease: LeaseRevokeRequest.decode(body).ID }),
  10: (body) => alarmOf(AlarmRequest.decode(body)),
  1000: () => auth({ what: "enable" }),
  1011: () => auth({ what: "disable" }),
  1100: (body) => auth({ what: "add-user", user: textAt(body, 1) }),
  1101: (body) => auth({ what: "drop-user", user: textAt(body, 1) }),
  1103: (body) => auth({ what: "set-password", user: textAt(body, 1) }),
  1104: (body) => auth({ what: "give-role", user: textAt(body, 1), role: textAt(body, 2) }),
  1105: (body) => auth({ what: "take-role", user: textAt(body, 1), role: textAt(body, 2) }),
  1200: (body) => auth({ what: "add-role", role: textAt(body, 1) }),
  1201: (body) => auth({ what: "drop-role", role: textAt(body, 1) }),
  1203: (body) => {
    const grant = grantOf(Permission.decode(bytesAt(fieldsOf(body), 2)));
    return auth({ what: "grant", role: textAt(body, 1), grant });
  },
  1204: (body) => {
    const grant: Grant = { kind: "readwrite", key: textAt(body, 2, "latin1"), end: textAt(body, 3, "latin1") };
    return auth({ what: "revoke", role: textAt(body, 1), grant });
  },
};

/** @returns undefined for all other entries @throws Error when a request cannot be decoded */
export function keyRequestIn({ index, isChange, data }: LogEntry): SentRequest | undefined {
  const fields = isChange ? undefined : fieldsOf(data);
  if (fields === undefined || fields.has(v2Field)) return undefined;
  for (const field of fields.keys()) {
    const request = byField[field]?.(bytesAt(fields, field));
    if (request !== undefined) return { index, sender: senderOf(fields), request };
  }
  return undefined;
}

function senderOf(fields: Fields): Sender {
  const header = fieldsOf(bytesAt(fields, headerField));
  return { user: Buffer.from(bytesAt(header, 2)).toString(), authRevision: numberAt(header, 3) };
}

function alarmOf({ action, alarm, memberID }: AlarmRequest): KeyRequest | undefined {
  if (action === AlarmRequest_AlarmAction.GET || alarm === AlarmType.NONE) return undefined;
  return { kind: "alarm", alarm: { alarm, memberID }, isRaised: action === AlarmRequest_AlarmAction.ACTIVATE };
}
