/** Decides what becomes of leaders, locks and other leased keys when a cluster is set back. This module is pure. */
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { keyText } from "../keys/key-text.ts";
import {
  definingRoles,
  judgeDefinitions,
  type Definition,
  type DefinitionValue,
  type DefinitionValues,
} from "./definitions.ts";
import { harmOfOld, isCleared, readingsOf, showsPatroni, type PatroniRole } from "./patroni.ts";

export type JudgedKey = Pick<KeyValue, "key" | "lease"> & DefinitionValue;

/** A key of Patroni whose old value can make the wrong node the primary. */
export interface StaleKey {
  /** Bytes that cannot be printed are written as `\xNN`. */
  readonly key: string;
  readonly api: "v2" | "v3";
  readonly reason: string;
}

/** What old data has of leaders, locks and leases. */
export interface Coordination {
  readonly leftOut: readonly StaleKey[];
  /** These keys would be left out without the option `exact`. */
  readonly keptByExact: readonly StaleKey[];
  /** The names of the locks and elections of etcd's concurrency package. Their keys stay. */
  readonly locks: readonly string[];
  /** The number of leased keys that stay, including those of locks. */
  readonly leasedKeys: number;
  /** Patroni's `config` and `initialize`, except those that are known to be unchanged. */
  readonly definitions?: readonly Definition[];
  /** Why a restore does not keep their present values. */
  readonly whyOld?: string;
}

export interface ExactChoice {
  /** Gives the data as it was, even the keys with which Patroni may promote a stale node. */
  readonly exact?: boolean | undefined;
}

export interface OldKeys {
  /** A key may be missing if it has no lease, and `readingsOf` its name is empty. */
  readonly v3: Iterable<JudgedKey>;
  readonly v2: readonly JudgedKey[];
}

export type KeysByApi = Readonly<Record<StaleKey["api"], readonly JudgedKey[]>>;

export function judgeCoordination({ v3, v2 }: OldKeys, { exact = false }: ExactChoice): Coordination {
  const candidates: JudgedKey[] = [];
  const locks = new Set<string>();
  let leasedKeys = 0;
  for (const one of v3) {
    if (readingsOf(keyText(one.key)).length > 0) candidates.push(one);
    if (one.lease !== 0n) leasedKeys += 1;
    const lock = lockOf(one);
    if (lock !== undefined) locks.add(lock);
  }
  const staleV3 = staleAmong(candidates, "v3");
  const stale = [...staleV3, ...staleAmong(v2, "v2")];
  const gone = new Set(exact ? [] : staleV3.map(({ key }) => key));
  return {
    leftOut: exact ? [] : stale,
    keptByExact: exact ? stale : [],
    locks: [...locks].sort(),
    leasedKeys: leasedKeys - candidates.filter(({ key, lease }) => lease !== 0n && gone.has(keyText(key))).length,
    definitions: judgeDefinitions(definitionsIn({ v3: candidates, v2 }), false),
  };
}

/** @returns both definitions of each of Patroni's scopes, also one that these keys lack */
export function definitionsIn(keys: KeysByApi): DefinitionValues[] {
  return (["v3", "v2"] as const).flatMap((api) => {
    const byName = new Map(keys[api].map((one) => [keyText(one.key), one]));
    const scopes = [...patroniScopes(keys[api])].sort();
    const names = scopes.flatMap((scope) => definingRoles.map((role) => ({ key: scope + role, api, role })));
    return names.map((name): DefinitionValues => ({ ...name, old: byName.get(name.key), present: "unknown" }));
  });
}

const positionKeys = ["history", "optime/leader", "status"];

/** With a new system identifier, the old WAL positions and timelines are those of another database. */
export function withDefinitions(
  coordination: Coordination,
  definitions: readonly Definition[],
  oldKeys: KeysByApi,
): Coordination {
  const reason = "Patroni would compare the nodes with the position of an earlier database";
  const positions = definitions
    .filter(({ role, gets, isInOldData }) => role === "initialize" && gets === "present" && isInOldData)
    .flatMap(({ key, api, role }) =>
      positionKeys.map((name) => ({ key: key.slice(0, -role.length) + name, api, reason })),
    )
    .filter(({ key, api }) => oldKeys[api].some((one) => keyText(one.key) === key));
  return { ...coordination, leftOut: [...coordination.leftOut, ...positions], definitions };
}

/** The concurrency package gives each holder and waiter the key NAME/LEASE, under that lease. @returns the name */
export function lockOf({ key, lease }: Pick<JudgedKey, "key" | "lease">): string | undefined {
  if (lease === 0n) return undefined;
  const name = keyText(key);
  const ending = `/${lease.toString(16)}`;
  return name.endsWith(ending) ? name.slice(0, -ending.length) : undefined;
}

/** @returns the scopes that these keys show to be Patroni's */
export function patroniScopes(keys: readonly JudgedKey[]): Set<string> {
  const shown = keys.flatMap(({ key, value }) =>
    readingsOf(keyText(key)).filter(({ role }) => showsPatroni(role, value)),
  );
  return new Set(shown.map(({ scope }) => scope));
}

/** @returns undefined for a key that is not Patroni's */
export const roleIn = (scopes: ReadonlySet<string>, key: Uint8Array): PatroniRole | undefined =>
  readingsOf(keyText(key)).find(({ scope }) => scopes.has(scope))?.role;

function staleAmong(keys: readonly JudgedKey[], api: StaleKey["api"]): StaleKey[] {
  const scopes = patroniScopes(keys);
  return keys
    .toSorted((one, other) => Buffer.compare(one.key, other.key))
    .flatMap(({ key, value }) => {
      const role = roleIn(scopes, key);
      const reason = role && harmOfOld[role];
      return reason === undefined || isCleared(value) ? [] : [{ key: keyText(key), api, reason }];
    });
}

/** @returns the names of the keys of one API that are left out, as `keyText` writes them */
export const leftOutOf = ({ leftOut }: Coordination, api: StaleKey["api"]): Set<string> =>
  new Set(leftOut.filter((one) => one.api === api).map(({ key }) => key));
