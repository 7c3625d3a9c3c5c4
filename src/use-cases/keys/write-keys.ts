/** Put keys of a backup or an export into a running cluster: `surveyKeys`, a plan for "keys-written", `applyKeys`. */
import { createHash } from "node:crypto";
import type { Report } from "../../engine/apply/apply.js";
import { QuorateError } from "../../base/errors/errors.js";
import { bytesOf, type Bytes } from "../../adapters/etcd/keys/bytes.js";
import { keyDifferences, type KeyDifference } from "../../data/keys/differences.js";
import type { KeySet } from "../../data/keys/key-set.js";
import { keyText } from "../../data/keys/key-text.js";
import { commitKeys, unwrittenKeys, type KeyWrites } from "../../data/keys/key-writes.js";
import { noUpkeep } from "../../engine/plan/upkeep.js";
import type { KeyWriter, World } from "../../world/world.js";
import { applyPlan, type ApplyPlanOptions } from "../change/apply-plan.js";
import { clusterKeys } from "./cluster-keys.js";
import type { Survey } from "../change/survey.js";

export interface KeyChoice {
  /** All keys by default. */
  readonly prefix?: Bytes | undefined;
  /** Delete keys with the prefix that the source does not have. */
  readonly deleteExtra?: boolean | undefined;
  /** Write the keys without leases, so that they do not expire. */
  readonly dropLeases?: boolean | undefined;
}

export interface KeySurvey extends Survey {
  readonly writes: KeyWrites;
  /** Number of keys with the prefix that only the cluster has, and that stay. */
  readonly extra: number;
}

/** Compares the cluster with the source. @throws QuorateError E_NO_KEY, E_KEYS_READ, E_NO_QUORUM */
export async function surveyKeys(
  surveyed: Survey,
  world: World,
  from: KeySet,
  choice: KeyChoice = {},
): Promise<KeySurvey> {
  const source = choice.dropLeases === true ? withoutLeases(from) : from;
  const prefix = bytesOf(choice.prefix ?? "");
  if ((await source.list(prefix).next()).done === true)
    throw new QuorateError("E_NO_KEY", `${source.source} has no key that begins with "${keyText(prefix)}"`);
  const { scope = Buffer.of() } = source;
  const differences: KeyDifference[] = [];
  const hash = createHash("sha256");
  let extra = 0;
  for await (const one of keyDifferences(await clusterKeys(surveyed.spec, world), source, prefix)) {
    // An export of one prefix says nothing about other keys.
    if (one.change === "removed" && Buffer.compare(one.key.subarray(0, scope.length), scope) !== 0) continue;
    if (one.change === "removed" && choice.deleteExtra !== true) extra += 1;
    else differences.push(one);
  }
  for (const { key, change, before } of differences) hash.update(`${keyText(key)} ${change} ${before?.modRevision}\n`);
  const count = (...changes: string[]): number => differences.filter(({ change }) => changes.includes(change)).length;
  const counts = { created: count("added"), overwritten: count("value", "lease"), deleted: count("removed") };
  const keys = { source: source.source, prefix: keyText(prefix), ...counts, digest: hash.digest("hex") };
  const upkeep = differences.length === 0 ? noUpkeep : { ...noUpkeep, keys };
  return { ...surveyed, upkeep, writes: { source, prefix, differences }, extra };
}

/** Like `apply`: under the lock, with a journal, and with a check of the keys at the end. */
export function applyKeys(options: ApplyPlanOptions & { readonly survey: KeySurvey }): Promise<Report> {
  const { writes } = options.survey;
  const keyWriter: KeyWriter = {
    write: (member, progress) => commitKeys(member, writes, progress),
    unwritten: (member) => unwrittenKeys(member, writes),
  };
  return applyPlan({ ...options, world: { ...options.world, keyWriter } });
}

const withoutLeases = (keys: KeySet): KeySet => ({
  ...keys,
  async *list(prefix) {
    for await (const kv of keys.list(prefix)) yield { ...kv, lease: 0n };
  },
  get: (key) => keys.get(key).then((kv) => kv && { ...kv, lease: 0n }),
});
