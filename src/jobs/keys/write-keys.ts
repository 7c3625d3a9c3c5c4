/** Put keys of a backup or an export into a running cluster: `surveyKeys`, a plan for "keys-written", `applyKeys`. */
import { bufferOf } from "../../adapters/etcd/keys/bytes.ts";
import { catalogue } from "../../base/errors/catalogue.ts";
import { count } from "../../base/errors/count.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Report } from "../../engine/apply/apply.ts";
import type { SkippedKey } from "../../data/coordination/live-writes.ts";
import { keyText } from "../../data/keys/key-text.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { commitKeys, unwrittenKeys, type KeyGroup, type KeyWrites } from "../../data/keys/key-writes.ts";
import { noUpkeep, type Upkeep } from "../../engine/plan/upkeep.ts";
import type { KeyWriter, World } from "../../world/world.ts";
import { applyPlan, type ApplyPlanOptions } from "../run/apply-plan.ts";
import { compareKeys, type KeyComparison } from "./compare-keys.ts";
import type { KeyChoice } from "./key-choice.ts";
import type { Survey } from "../run/survey/survey.ts";

export type { KeyChoice };

export interface KeySurvey<C extends Connection = Spec> extends Survey<C>, Pick<KeyComparison, "skipped" | "locks"> {
  readonly writes: KeyWrites;
  /** Number of keys with the prefix that only the cluster has, and that stay. */
  readonly extra: number;
}

/** Compares the cluster with the source. @throws QuorateError E_NO_KEY, E_KEYS_READ, E_NO_QUORUM */
export async function surveyKeys<C extends Connection = Spec>(
  surveyed: Survey<C>,
  world: Pick<World, "cluster">,
  from: KeySet,
  choice: KeyChoice = {},
): Promise<KeySurvey<C>> {
  const { writes, summary, extra, skipped, locks } = await compareKeys(surveyed.spec, world, from, choice);
  const upkeep = writes.differences.length === 0 ? noUpkeep : { ...noUpkeep, keys: summary };
  const shortfalls = [...keptAmong(skipped ?? []), ...shortfallsOfSource(from)];
  return {
    ...surveyed,
    upkeep: { ...upkeep, ...(shortfalls.length > 0 && { shortfalls }) },
    writes,
    extra,
    skipped,
    locks,
  };
}

type Shortfalls = NonNullable<Upkeep["shortfalls"]>;

export const shortfallsOfSource = ({ doubt }: KeySet): Shortfalls =>
  doubt === undefined ? [] : [{ code: "E_UNDO_INCOMPLETE", message: doubt, next: catalogue.E_UNDO_INCOMPLETE.next }];

const mostNamed = 20;

function keptAmong(skipped: readonly SkippedKey[]): Shortfalls {
  const kept = skipped.filter(({ cause }) => cause === "written-anew");
  if (kept.length === 0) return [];
  const names = kept.slice(0, mostNamed).map(({ key }) => keyText(key));
  const more = kept.length > mostNamed ? `, and ${kept.length - mostNamed} more, which --json lists` : "";
  const message = `the newer value stays in ${count(kept.length, "key")} written since the deletion: ${names.join(", ")}${more}`;
  return [{ code: "E_KEYS_KEPT", message, next: catalogue.E_KEYS_KEPT.next }];
}

/** Like `apply`: under the lock, with a journal, and with a check of the keys at the end. */
export function applyKeys(options: ApplyPlanOptions & { readonly survey: KeySurvey }): Promise<Report> {
  return applyPlan({ ...options, world: { ...options.world, keyWriter: keyWriterOf(options.survey.writes) } });
}

export const keyWriterOf = (writes: KeyWrites): KeyWriter => ({
  write: (member, progress) =>
    commitKeys(
      member,
      { source: writes.source, exact: writes.exact, waves: [accountsFirst(writes.differences)] },
      progress,
    ),
  unwritten: (member) => unwrittenKeys(member, writes),
});

/** Kubernetes deletes a token whose ServiceAccount is missing, and the order of the keys has tokens first. */
function accountsFirst(differences: KeyGroup): KeyGroup[] {
  const isAccount = ({ key }: KeyGroup[number]): boolean => bufferOf(key).includes("/serviceaccounts/");
  return [differences.filter(isAccount), differences.filter((one) => !isAccount(one))];
}
