import { asEtcdError, type MemberMetrics } from "../../adapters/etcd/cluster.ts";
import { prefixRange } from "../../adapters/etcd/keys/bytes.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import type { Activity } from "../../data/keys/usage/activity.ts";
import { requestsBetween } from "../../data/keys/usage/request-counts.ts";
import type { UsageChoice } from "../../data/keys/usage/usage.ts";
import { WriteTally } from "../../data/keys/usage/write-tally.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { demandClient } from "../connect/ask-health.ts";
import { currentMember } from "../connect/cluster-keys.ts";
import type { Context } from "../connect/context.ts";

export type ActivityOptions = ActivityChoice;

/** Watch the running cluster for some time: writes by prefix, key and Kubernetes' writer, and requests by method. */
export function activity(context: Context, options: ActivityOptions): Promise<Activity> {
  return context.inConnection(async (connection, world) => {
    await demandClient(connection, world);
    return watchActivity(connection, world, options);
  });
}

interface ActivityChoice extends UsageChoice {
  /** How long to watch: above 0, and at most a day. */
  readonly seconds: number;
  /** Aborting ends the watch early, with the result so far. */
  readonly signal?: AbortSignal | undefined;
}

const metricsMs = 3_000;

/**
 * Watches what clients write, and counts their requests. Only reads.
 * @throws QuorateError E_USAGE, E_NO_QUORUM, E_KEYS_READ
 */
async function watchActivity(
  connection: Connection,
  world: Pick<ConnectionWorld, "cluster" | "clock">,
  choice: ActivityChoice,
): Promise<Activity> {
  if (!(choice.seconds > 0 && choice.seconds <= 86_400))
    throw new QuorateError("E_USAGE", "the time to watch must be above 0 seconds, and at most a day");
  const { cluster, clock } = world;
  const tally = new WriteTally(choice);
  const source = `cluster ${connection.name}`;
  const client = await (await currentMember(connection, world)).keys();
  const readMetrics = (): Promise<(MemberMetrics | undefined)[]> =>
    Promise.all(connection.members.map(async ({ client: { url } }) => cluster.member(url).metrics?.(metricsMs)));
  // Waiting for an endpoint that is down would count the others' requests for longer than the writes.
  const answering = await readMetrics();
  const before = await Promise.all(
    connection.members.map(
      async ({ client: { url } }, at) => answering[at] && cluster.member(url).metrics?.(metricsMs),
    ),
  );
  const began = clock.elapsed();
  const over = AbortSignal.timeout(Math.ceil(choice.seconds * 1_000));
  const signal = choice.signal === undefined ? over : AbortSignal.any([over, choice.signal]);
  const { key, rangeEnd } = prefixRange(tally.prefix);
  // Changes that come late, after an interruption, may not come before the end.
  const onInterruption = (error: Error): never => {
    throw error;
  };
  try {
    for await (const { events } of client.watch(key, { rangeEnd, signal, onInterruption }))
      for (const event of events) tally.add(event, clock.now());
  } catch (error) {
    throw new QuorateError("E_KEYS_READ", `${source}: ${asEtcdError(error).message}`);
  }
  const seconds = (clock.elapsed() - began) / 1_000;
  const after = await readMetrics();
  const readings = connection.members.map(({ name }, at) => ({ endpoint: name, before: before[at], after: after[at] }));
  return { source, seconds, ...tally.result(), ...requestsBetween(readings) };
}
