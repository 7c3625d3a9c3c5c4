/** Brings a namespace of Kubernetes back with a plan for "keys-written". */
import type { Clock } from "../../base/time/clock.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { stateOf, type KeyDifference } from "../../data/keys/differences.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { keyText } from "../../data/keys/key-text.ts";
import { commitKeys, type KeyCommit } from "../../data/keys/key-writes.ts";
import { livingKeys } from "../../data/keys/living-keys.ts";
import { rootOf } from "../../data/kubernetes/object-key.ts";
import {
  planNamespace,
  type NamespaceChoice,
  type NamespacePlan,
} from "../../data/kubernetes/restore/plan-namespace.ts";
import type { PlannedKey } from "../../data/kubernetes/restore/planned-key.ts";
import { nameOfKey } from "../../data/kubernetes/selection.ts";
import { noUpkeep } from "../../engine/plan/upkeep.ts";
import type { KeyWriter, World } from "../../world/world.ts";
import type { Survey } from "../run/survey/survey.ts";
import { clusterKeys } from "../connect/cluster-keys.ts";
import { summaryOf } from "./compare-keys.ts";
import { shortfallsOfSource } from "./write-keys.ts";

export interface NamespaceSurvey<C extends Connection> {
  readonly survey: Survey<C>;
  readonly plan: NamespacePlan;
  readonly keyWriter: KeyWriter;
}

/** For the controllers to see a wave. Nothing in etcd tells when they have; an idle one needs some milliseconds. */
const pauseMs = 3_000;

/** @throws QuorateError E_NO_KEY, E_NAMESPACE, E_KEYS_READ, E_NO_QUORUM */
export async function surveyNamespace<C extends Connection>(
  surveyed: Survey<C>,
  world: Pick<World, "cluster" | "clock">,
  from: KeySet,
  choice: NamespaceChoice,
): Promise<NamespaceSurvey<C>> {
  const root = rootOf(choice.etcdPrefix);
  const living = await clusterKeys(surveyed.spec, world, undefined, root);
  const plan = await planNamespace(from, living, choice, world.clock.now());
  const values = new Map(plan.waves.flat(2).map(({ kv }) => [nameOfKey(kv.key), kv]));
  const waves = plan.waves.map((wave) => wave.map((group) => group.map(differenceOf)));
  const differences = waves.flat(2);
  const source = { get: async (key: Uint8Array) => values.get(nameOfKey(key)), ttlOf: from.ttlOf };
  const keys = differences.length === 0 ? undefined : summaryOf(from.source, Buffer.from(root), differences);
  return {
    survey: {
      ...surveyed,
      upkeep: { ...noUpkeep, keys, shortfalls: [...plan.shortfalls, ...shortfallsOfSource(from)] },
    },
    plan,
    keyWriter: writerOf({ source, waves }, root, world.clock),
  };
}

const differenceOf = ({ kv, before }: PlannedKey): KeyDifference => ({
  key: kv.key,
  change: before === undefined ? "added" : "value",
  before: before && stateOf(before),
  after: stateOf(kv),
});

function writerOf(commit: KeyCommit, root: string, clock: Clock): KeyWriter {
  return {
    // The pause after the last wave lets the check see what the garbage collector does.
    write: (member, progress) => commitKeys(member, { ...commit, afterWave: () => clock.sleep(pauseMs) }, progress),
    // Controllers write the status of objects at once, so only their presence counts.
    async unwritten(member) {
      const absent = new Map(commit.waves.flat(2).map(({ key }) => [nameOfKey(key), keyText(key)]));
      const planned = new Set(absent.keys());
      const living = await livingKeys(member, "the cluster", undefined, root);
      for await (const { key } of living.list(root, (name) => planned.has(name))) absent.delete(nameOfKey(key));
      return [...absent.values()].map((key) => `${key} (deleted again)`);
    },
  };
}
