/**
 * Patroni's `config` and `initialize` define a PostgreSQL cluster, which a restore of etcd does not set back. This
 * decides which of their values the new data gets. Pure.
 */
import { isDeepStrictEqual } from "node:util";
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { keyText } from "../keys/key-text.ts";
import { fieldsOf } from "./patroni.ts";

export const definingRoles = ["config", "initialize"] as const;

export interface DefinitionName {
  /** Bytes that cannot be printed are written as `\xNN`. */
  readonly key: string;
  readonly api: "v2" | "v3";
  readonly role: (typeof definingRoles)[number];
}

/** A key of the v2 API has no revisions. */
export type DefinitionValue = Pick<KeyValue, "value"> &
  Partial<Pick<KeyValue, "createRevision" | "modRevision" | "version">>;

export interface DefinitionValues extends DefinitionName {
  readonly old: DefinitionValue | undefined;
  readonly present: DefinitionValue | "absent" | "unknown";
}

/** A key whose old value is not known to be the present one. It has no values, since `config` may contain passwords. */
export interface Definition extends DefinitionName {
  /** The value that the new data has. */
  readonly gets: "present" | "old";
  readonly isInOldData: boolean;
  /** How the present value differs; absent when that is unknown. */
  readonly difference?: string | undefined;
  /** What Patroni does with the old value. */
  readonly effectOfOld: string;
}

/** @returns the present value, if there is one and the old data does not have it */
export function changedValue({ old, present }: DefinitionValues): DefinitionValue | undefined {
  if (typeof present === "string") return undefined;
  return old !== undefined && Buffer.compare(old.value, present.value) === 0 ? undefined : present;
}

export function judgeDefinitions(all: readonly DefinitionValues[], keepsPresent: boolean): Definition[] {
  return all.flatMap((one): Definition[] => {
    const { key, api, role, old, present } = one;
    const isChanged = changedValue(one) !== undefined;
    const gets = keepsPresent && isChanged ? "present" : "old";
    if (typeof present === "object" && !isChanged) return [];
    if (old === undefined && gets === "old") return [];
    const isInOldData = old !== undefined;
    return [{ key, api, role, gets, isInOldData, difference: differenceOf(one), effectOfOld: effectOfOld(one) }];
  });
}

const settingsIn = (one: DefinitionValue | undefined): Readonly<Record<string, unknown>> =>
  fieldsOf(Buffer.from(one?.value ?? []).toString());

function differenceOf({ role, old, present }: DefinitionValues): string | undefined {
  if (present === "unknown") return undefined;
  if (present === "absent") return "the cluster does not have it now";
  if (old === undefined) return "the old data does not have it";
  if (role === "initialize") return "the system identifier is another one now";
  return changedSettings(settingsIn(old), settingsIn(present), []).join(", ") || "only its text differs";
}

const isMapping = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Such as postgresql.parameters.max_connections. */
const deepestSetting = 3;

function changedSettings(old: unknown, present: unknown, path: readonly string[]): string[] {
  if (isMapping(old) && isMapping(present) && path.length < deepestSetting) {
    const names = Object.keys({ ...old, ...present }).sort();
    return names.flatMap((name) => changedSettings(old[name], present[name], [...path, name]));
  }
  if (isDeepStrictEqual(old, present)) return [];
  const name = keyText(Buffer.from(path.join(".")));
  if (old === undefined) return [`${name} was added`];
  return [present === undefined ? `${name} was removed` : `${name} was changed`];
}

/** As `is_standby_cluster` in patroni/global_config.py. */
function isStandby(config: DefinitionValue | undefined): boolean {
  const source = settingsIn(config)["standby_cluster"];
  return isMapping(source) && ["host", "port", "restore_command"].some((name) => Boolean(source[name]));
}

function effectOfOld({ role, old, present }: DefinitionValues): string {
  if (role === "initialize") return "Patroni exits on a node whose PostgreSQL was upgraded or initialized since";
  const isStandbyNow = typeof present === "object" && isStandby(present);
  const effects = ["Patroni applies the settings of that time"];
  if (isStandby(old) && !isStandbyNow)
    effects.push("standby_cluster demotes a primary that was promoted since, which can lose all its writes");
  if (!isStandby(old) && isStandbyNow) effects.push("without standby_cluster, it promotes this standby cluster");
  if (settingsIn(old)["pause"] === true) effects.push("pause turns automatic failover off");
  return effects.join("; ");
}
