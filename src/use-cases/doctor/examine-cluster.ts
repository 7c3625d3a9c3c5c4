/** Collects the evidence of a cluster that can be asked. It changes nothing, issues nothing and takes no lock. */
import type { Connection } from "../../cluster-file/connection.js";
import type { Spec } from "../../cluster-file/spec.js";
import { observeLogs } from "../../engine/observe/causes/gather.js";
import { accessTo } from "../../engine/observe/evidence/access.js";
import type { ClusterEvidence } from "../../engine/observe/evidence/cluster-evidence.js";
import { evidenceOf } from "../../engine/observe/evidence/of-observation.js";
import { observeMembers } from "../../engine/observe/observe-members.js";
import { observeEndpoints, withLinks, withPublished } from "../../engine/observe/observe.js";
import { judgeCluster } from "../../engine/observe/verdict/judge-cluster.js";
import { observeAnswers } from "../../engine/observe/verdict/observe-answers.js";
import type { ConnectionWorld, World } from "../../world/world.js";
import { sampleMembers, withSamples } from "./examine-members.js";

export async function examineConnection(
  given: Connection,
  world: ConnectionWorld,
  sampleMs: number,
): Promise<ClusterEvidence> {
  const { connection, observation } = await observeMembers(given, world);
  const [answers, samples] = await Promise.all([
    observeAnswers(connection, world, observation),
    sampleMembers(evidenceOf({ spec: connection, observation }), world, sampleMs),
  ]);
  return { ...withSamples(evidenceOf(answers, judgeCluster(answers)), samples), access: accessTo(given) };
}

export async function examineCluster(spec: Spec, world: World, sampleMs: number): Promise<ClusterEvidence> {
  const at = world.clock.now();
  const observingHosts = observeLogs(spec, world);
  const etcd = await observeEndpoints(spec, world);
  const observation = await withPublished(spec, world, { at, hosts: {}, trust: {}, etcd });
  const [asked, samples, hosts, client] = await Promise.all([
    withLinks(spec, world, observation).then((linked) => observeAnswers(spec, world, linked)),
    sampleMembers(evidenceOf({ spec, observation }), world, sampleMs),
    observingHosts,
    world.authority.storedClient(),
  ]);
  const answers = { ...asked, observation: { ...asked.observation, hosts } };
  return { ...withSamples(evidenceOf(answers, judgeCluster(answers)), samples), access: accessTo(spec, client?.files) };
}
