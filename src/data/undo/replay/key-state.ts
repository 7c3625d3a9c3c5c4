/** One state that a key may be in, and the answers that it gives to comparisons. */
import type { KeyValue } from "../../../adapters/etcd/keys/api.ts";
import { Compare_CompareResult, Compare_CompareTarget, type Compare } from "../../../adapters/etcd/proto/rpc.ts";
import { known, larger, likely, no, smaller, type Chance } from "./chance.ts";

/** A put in the WAL has stored this for a key whose history is kept. */
export interface LoggedPut {
  readonly kv: KeyValue;
  /** etcd has probably refused the request. */
  readonly isUnlikely: boolean;
}

/** A field that is undefined is not known. */
export interface KeyState {
  readonly exists: boolean;
  readonly put: LoggedPut | undefined;
  readonly value: Uint8Array | undefined;
  readonly lease: bigint | undefined;
  readonly version: bigint | undefined;
  readonly createRevision: bigint | undefined;
  readonly modRevision: bigint | undefined;
  /** The revision of the value is above `after`, and is none of `unlike`. */
  readonly after: bigint;
  readonly unlike: readonly bigint[];
  /** The key has had no put after this entry, which is 0 for the time before the WAL. */
  readonly putAt: bigint;
  /** The values that the key no longer has were put up to this entry, and up to this revision. */
  readonly formerAt: bigint;
  readonly formerRevision: bigint | undefined;
}

export const absent: KeyState = {
  exists: false,
  put: undefined,
  value: undefined,
  lease: 0n,
  version: 0n,
  createRevision: 0n,
  modRevision: 0n,
  after: 0n,
  unlike: [],
  putAt: 0n,
  formerAt: 0n,
  formerRevision: undefined,
};

/** A key in this state was written before the WAL begins. */
export const older: KeyState = {
  ...absent,
  exists: true,
  lease: undefined,
  version: undefined,
  createRevision: undefined,
  modRevision: undefined,
};

const common = <T>(one: T, other: T): T | undefined => (one === other ? one : undefined);

/** @returns what is true of both; the key exists in both or in neither */
export function joined(one: KeyState, other: KeyState): KeyState {
  return {
    exists: one.exists,
    put: common(one.put, other.put),
    value: common(one.value, other.value),
    lease: one.exists && one.putAt !== other.putAt ? undefined : common(one.lease, other.lease),
    version: common(one.version, other.version),
    createRevision: common(one.createRevision, other.createRevision),
    modRevision: common(one.modRevision, other.modRevision),
    after: smaller(one.after, other.after),
    unlike: one.unlike.filter((revision) => other.unlike.includes(revision)),
    putAt: larger(one.putAt, other.putAt),
    formerAt: larger(one.formerAt, other.formerAt),
    formerRevision:
      one.formerRevision === undefined || other.formerRevision === undefined
        ? undefined
        : larger(one.formerRevision, other.formerRevision),
  };
}

const numberOf = ({ targetUnion }: Compare): bigint =>
  targetUnion === undefined || targetUnion.$case === "value" ? 0n : targetUnion.value;

/** @returns the revision that a comparison demands of a single key's last write */
export function demandedRevision(compare: Compare): bigint | undefined {
  const isEqual = compare.target === Compare_CompareTarget.MOD && compare.result === Compare_CompareResult.EQUAL;
  return isEqual && compare.rangeEnd.length === 0 ? numberOf(compare) : undefined;
}

/** @param newest no key has had a higher revision */
export function answerOf(state: KeyState, compare: Compare, newest: bigint | undefined): Chance {
  const { target, result, targetUnion } = compare;
  if (target === Compare_CompareTarget.VALUE) {
    if (state.value === undefined) return state.exists ? likely : no;
    const wanted = targetUnion?.$case === "value" ? targetUnion.value : new Uint8Array();
    return fits(result, Buffer.compare(state.value, wanted));
  }
  const wanted = numberOf(compare);
  const own = numberIn(state, target);
  if (own !== undefined) return fits(result, Number(own - wanted));
  if (target === Compare_CompareTarget.LEASE) return likely;
  if (wanted <= (target === Compare_CompareTarget.MOD ? state.after : 0n)) return fits(result, 1);
  if (newest !== undefined && wanted > newest) return fits(result, -1);
  return demandedRevision(compare) !== undefined && state.unlike.includes(wanted) ? no : likely;
}

function numberIn(state: KeyState, target: Compare_CompareTarget): bigint | undefined {
  if (target === Compare_CompareTarget.LEASE) return state.lease;
  if (target === Compare_CompareTarget.VERSION) return state.version;
  return target === Compare_CompareTarget.CREATE ? state.createRevision : state.modRevision;
}

/** @param order negative when what the key has is less than what the request names */
function fits(result: Compare_CompareResult, order: number): Chance {
  if (result === Compare_CompareResult.EQUAL) return known(order === 0);
  if (result === Compare_CompareResult.NOT_EQUAL) return known(order !== 0);
  return known(result === Compare_CompareResult.GREATER ? order > 0 : order < 0);
}
