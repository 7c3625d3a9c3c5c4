/** Collects the evidence of a cluster that can be asked. It changes nothing, issues nothing and takes no lock. */
import { needsRecordedClient, type Connection } from "../../cluster-file/connection.js";
import type { Spec } from "../../cluster-file/spec.js";
import { observeLogs } from "../../engine/diagnosis/evidence/gather.js";
import { accessTo } from "../../engine/diagnosis/evidence/access.js";
import type { Access, ClusterEvidence, MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { withCollected } from "../../engine/diagnosis/evidence/merge.js";
import { evidenceOf, type Answers } from "../../engine/diagnosis/evidence/of-observation.js";
import { withLineage } from "../../engine/observe/founded-anew.js";
import { reachableHost, type Observation } from "../../engine/observe/observation.js";
import { observeMembers } from "../../engine/observe/observe-members.js";
import { observeEndpoints, withLinks, withPublished } from "../../engine/observe/observe.js";
import { judgeCluster } from "../../engine/diagnosis/verdict/judge-cluster.js";
import { observeAnswers } from "../../engine/diagnosis/verdict/observe-answers.js";
import type { ConnectionWorld, World } from "../../world/world.js";
import { examineMembers, withDetails, type Details, type ExamineOptions } from "./examine-members.js";
import { collectedOnHosts } from "./host-members.js";
import { withHostDeadline } from "./hosts/deadline.js";
import { examineHosts } from "./hosts/examine-hosts.js";
import { withInstalled } from "./read-certificates.js";
import { samplerOf, type Sampler } from "./sample.js";

export async function examineConnection(
  given: Connection,
  world: ConnectionWorld,
  options: Omit<ClusterExamineOptions, "fileFlag"> = {},
): Promise<ClusterEvidence> {
  const { workload } = given;
  const { containers, clock } = world;
  const { volumes } = options;
  if (workload === undefined || containers === undefined) return examineEndpoints(given, world, options);
  const { examineContainers } = await import("./examine-containers.js");
  const asking = examineEndpoints(given, world, options);
  const [evidence, collected] = await Promise.all([
    asking,
    examineContainers(workload, {
      containers,
      sinceMs: options.sinceMs ?? 3_600_000,
      now: clock.now(),
      volumes,
      asking,
    }),
  ]);
  const { unfinished, statefulSet } = collected;
  return withCollected({ ...evidence, unfinished, statefulSet, at: clock.now() }, collected);
}

async function examineEndpoints(
  given: Connection,
  world: ConnectionWorld,
  options: ExamineOptions,
): Promise<ClusterEvidence> {
  const sampler = samplerOf(world, options);
  for (const { client } of given.members) void sampler(client.url);
  const { connection, observation } = await observeMembers(given, world);
  const access = accessTo(given);
  const known = { ...evidenceOf({ spec: connection, observation }), access };
  const [answers, details] = await Promise.all([
    observeAnswers(connection, world, observation),
    examineMembers(connection, known, world, { ...options, sampler }),
  ]);
  return { ...withDetails(evidenceOf(answers, judgeCluster(answers)), details), access, at: world.clock.now() };
}

export interface ClusterExamineOptions extends ExamineOptions {
  /** What names the cluster file in an advised command: "", or words that begin with a space. */
  readonly fileFlag?: string | undefined;
  /** How far back the logs on the hosts are read. Default: an hour. */
  readonly sinceMs?: number | undefined;
  /** false: the volumes of members in containers are not read, since that needs a helper. */
  readonly volumes?: boolean | undefined;
}

export async function examineCluster(
  spec: Spec,
  world: World,
  options: ClusterExamineOptions = {},
): Promise<ClusterEvidence> {
  const bounded = withHostDeadline(spec, world);
  const client = await world.authority.storedClient();
  const ofSpec = accessTo(spec, client?.files);
  const access = { ...ofSpec, flags: `${options.fileFlag ?? ""}${ofSpec.flags}` };
  const sampler = samplerOf(world, options);
  if (client !== undefined || !needsRecordedClient(spec)) for (const one of spec.members) void sampler(one.client.url);
  const [{ asked, answered, details }, hosts, examined] = await Promise.all([
    askMembers(spec, world, access, { ...options, sampler }),
    observeLogs(spec, bounded),
    examineHosts(spec, bounded, { sinceMs: options.sinceMs }),
  ]);
  const answers = { ...asked, observation: await withLineage(spec, world, { ...asked.observation, hosts }, answered) };
  const evidence = withDetails(evidenceOf(answers, judgeCluster(answers)), details);
  const members = evidence.members.map((member) => withFiles(member, spec, hosts));
  const at = world.clock.now();
  return withCollected({ ...evidence, members, access, at }, collectedOnHosts(examined, at));
}

interface Asked {
  readonly asked: Answers;
  /** What each address of the cluster file has answered, whichever member is there. */
  readonly answered: Observation["etcd"];
  readonly details: Details;
}

/** It waits for no host. */
async function askMembers(
  spec: Spec,
  world: World,
  access: Access,
  options: ExamineOptions & { readonly sampler: Sampler },
): Promise<Asked> {
  const first = { at: world.clock.now(), hosts: {}, trust: {}, etcd: await observeEndpoints(spec, world) };
  const observation = await withPublished(spec, world, first);
  const [answers, linked, details] = await Promise.all([
    observeAnswers(spec, world, observation),
    withLinks(spec, world, observation),
    examineMembers(spec, { ...evidenceOf({ spec, observation }), access }, world, options),
  ]);
  // The reads may have shown that a member denies the login.
  const denials = Object.entries(answers.observation.etcd).filter(([, { state }]) => state === "denied");
  const etcd = { ...linked.etcd, ...Object.fromEntries(denials) };
  return { asked: { ...answers, observation: { ...linked, etcd } }, answered: first.etcd, details };
}

function withFiles(member: MemberEvidence, spec: Spec, hosts: Observation["hosts"]): MemberEvidence {
  const desired = spec.members.find(({ name }) => name === member.name);
  const host = reachableHost({ hosts }, member.name);
  if (desired === undefined || host === undefined || spec.tls === undefined) return member;
  return { ...member, served: withInstalled(member.served, spec, desired, host) };
}
