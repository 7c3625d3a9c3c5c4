/** The check at the end of a run: observes everything again, and compares it with the desired state. */
import type { Connection } from "../../cluster-file/connection.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { EtcdError } from "../../adapters/etcd/cluster.ts";
import { refusalIn } from "../../adapters/etcd/keys/error-names.ts";
import { isByDropIn, type Deviation } from "../conformance/deviation.ts";
import type { Evidence, Expectation, UnexpectedMember } from "../conformance/expectation.ts";
import { deviationsFrom } from "../conformance/judge.ts";
import { unexpectedMembersIn } from "../conformance/unexpected-members.ts";
import type { HashComparison } from "../observe/hashes.ts";
import { servingUrl, type Observation } from "../observe/observation.ts";
import { observe, observeEndpoint, peersIn } from "../observe/observe.ts";
import { hasHosts, type RunWorld } from "../../world/upkeep-world.ts";
import { unreadable } from "./read-back.ts";
import type { Watcher } from "./watcher.ts";
import { differingIn, failedReads, hashesAfterRebuild, survivorsClusterId } from "./prove-repair.ts";
import type { Plan } from "../plan/plan.ts";

/** Milliseconds for elections, for connections and for members to catch up. */
const settlingTime = 60_000;
/** Milliseconds between two observations: half of the time waited so far, within 50 and 1,000. */
const pauseAfter = (waited: number): number => Math.min(1_000, Math.max(50, waited / 2));
/** Milliseconds for one request. */
const deadline = 2_000;

export interface FinalObservation {
  readonly world: RunWorld;
  readonly watcher: Watcher;
  readonly expected: Expectation<Connection>;
  /** Releases to check on the hosts. */
  readonly versions: readonly string[];
  /** Observation from the start of the run; needed for unexpected members when etcd no longer serves at the end. */
  readonly before: Observation;
  /** Members that the plan leaves down. They are reported, and nobody waits for them. */
  readonly leftDown?: readonly string[];
}

export interface FinalResult {
  readonly deviations: Deviation[];
  /** Only after a rebuild that has left nothing else to wait for. */
  readonly hashes?: HashComparison | undefined;
}

/** A rebuild repairs one member, while others may wait for their turn. Any plan may leave an unwritable host alone. */
export const leftDownBy = ({ goal, after: { members } }: Plan): string[] =>
  Object.entries(members)
    .filter(([, { serving, isLeftAlone }]) => serving === "no" && (goal === "rebuilt" || isLeftAlone === true))
    .map(([name]) => name);

/** @returns at once when a deviation is not transient, or else when none is left or at the timeout */
export async function observeFinally(look: FinalObservation): Promise<FinalResult> {
  const { clock } = look.world;
  const begun = clock.elapsed();
  const until = begun + Math.max(settlingTime, look.watcher.connectTimeout);
  for (;;) {
    const evidence = await gather(look);
    const deviations = deviationsFrom(look.expected, evidence);
    const open = deviations.filter((deviation) => !isByDropIn(deviation));
    if (open.length === 0) {
      // Only once: a member that crashes at this read would pass the next one, without its keys.
      const failed = await unreadable(look.world.cluster, look.expected, evidence.observation);
      if (failed === undefined) return { deviations };
      const hashes = await hashesAfterRebuild(look.world, look.expected, evidence.observation);
      const differing = differingIn(hashes, look.expected);
      return { deviations: deviationsFrom(look.expected, { ...evidence, unreadable: failed, differing }), hashes };
    }
    const mayPass = look.watcher.awaitsProof() || open.every(({ transient }) => transient === true);
    const isAsPlanned = open.every(({ member = "" }) => look.leftDown?.includes(member) === true);
    if (!mayPass || isAsPlanned || clock.elapsed() >= until) return { deviations };
    await clock.sleep(pauseAfter(clock.elapsed() - begun));
  }
}

async function gather(look: FinalObservation): Promise<Evidence> {
  const { world, expected } = look;
  const { observation, unexpectedMembers } = await observeEveryone(look);
  return {
    observation,
    unexpectedMembers,
    failedReads: await failedReads(world, expected, observation),
    survivorsClusterId: survivorsClusterId(expected, look.before),
    unwritten: await unwritten(world, expected, observation),
    uncompacted: await uncompacted(world, expected, observation),
  };
}

async function observeEveryone({ world, watcher, expected, versions, before }: FinalObservation): Promise<Evidence> {
  const site = { spec: expected.spec, world };
  if (!hasHosts(site)) {
    await watcher.observeCluster();
    return { observation: watcher.observation(), unexpectedMembers: [] };
  }
  const observed = await observe(site.spec, site.world, versions, { streams: watcher.needsStreams });
  const etcd = watcher.proven(observed.etcd, observed.hosts);
  const observation = { ...observed, etcd, peers: peersIn(site.spec, etcd) };
  const listed = [...unexpectedMembersIn(site.spec, before), ...unexpectedMembersIn(site.spec, observation)];
  const unexpected = [...new Map(listed.map((one) => [one.id, one])).values()];
  return {
    observation,
    unexpectedMembers: await Promise.all(unexpected.map((one) => askUnexpectedMember(world, one))),
  };
}

async function askUnexpectedMember(
  { cluster }: RunWorld,
  unexpected: UnexpectedMember & { readonly clientUrls: readonly string[] },
): Promise<UnexpectedMember> {
  for (const url of unexpected.clientUrls) {
    const endpoint = await observeEndpoint(cluster.member(url), deadline);
    if (endpoint.state !== "silent") return { ...unexpected, endpoint };
  }
  return { ...unexpected, endpoint: undefined };
}

async function unwritten(
  { cluster, keyWriter }: RunWorld,
  { spec }: Expectation<Connection>,
  { etcd }: Observation,
): Promise<Evidence["unwritten"]> {
  if (keyWriter === undefined) return undefined;
  for (const member of spec.members.filter(({ name }) => etcd[name]?.state === "serving")) {
    try {
      return await keyWriter.unwritten(cluster.member(servingUrl({ etcd }, member)));
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error;
    }
  }
  return "unknown";
}

async function uncompacted(
  { cluster }: RunWorld,
  { spec, compactTo = "" }: Expectation<Connection>,
  { etcd }: Observation,
): Promise<Evidence["uncompacted"]> {
  if (compactTo === "") return undefined;
  const serving = spec.members.filter(({ name }) => etcd[name]?.state === "serving");
  const answers = await Promise.all(
    serving.map(async (member): Promise<[string, "answers" | "unknown"][]> => {
      const { name } = member;
      try {
        const asked = cluster.member(servingUrl({ etcd }, member));
        return (await asked.isCompacted(BigInt(compactTo), deadline)) ? [] : [[name, "answers"]];
      } catch (error) {
        if (!(error instanceof EtcdError)) throw error;
        // A user with rights on only some keys cannot ask, and has had each member's answer to the compaction.
        return refusalIn(error.message) === "permission-denied" ? [] : [[name, "unknown"]];
      }
    }),
  );
  return Object.fromEntries(answers.flat());
}
