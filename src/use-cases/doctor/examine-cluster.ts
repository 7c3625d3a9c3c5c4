/** Collects the evidence of a cluster that can be asked. It changes nothing, issues nothing and takes no lock. */
import type { HostObservation } from "../../adapters/host/host.js";
import { QuorateError } from "../../base/errors/errors.js";
import { within } from "../../base/time/within.js";
import { needsRecordedClient, type Connection } from "../../cluster-file/connection.js";
import { everyone, type MemberSpec, type Spec } from "../../cluster-file/spec.js";
import { accessTo } from "../../engine/observe/evidence/access.js";
import type { ClusterEvidence, MemberEvidence } from "../../engine/observe/evidence/cluster-evidence.js";
import { evidenceOf } from "../../engine/observe/evidence/of-observation.js";
import { reachableHost, type Observation } from "../../engine/observe/observation.js";
import { observeMembers } from "../../engine/observe/observe-members.js";
import { observeEndpoints, perMember, withLinks, withPublished } from "../../engine/observe/observe.js";
import { questionFor } from "../../engine/observe/question.js";
import { judgeCluster } from "../../engine/observe/verdict/judge-cluster.js";
import { observeAnswers } from "../../engine/observe/verdict/observe-answers.js";
import type { ConnectionWorld, World } from "../../world/world.js";
import { examineMembers, withDetails, type ExamineOptions } from "./examine-members.js";
import { withInstalled } from "./read-certificates.js";
import { samplerOf } from "./sample.js";

const hostMs = 10_000;

export async function examineConnection(
  given: Connection,
  world: ConnectionWorld,
  options: ExamineOptions = {},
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

/** @param options fileFlag: what names the cluster file in an advised command; "" or words that begin with a space */
export async function examineCluster(
  spec: Spec,
  world: World,
  options: ExamineOptions & { readonly fileFlag?: string } = {},
): Promise<ClusterEvidence> {
  const at = world.clock.now();
  const client = await world.authority.storedClient();
  const ofSpec = accessTo(spec, client?.files);
  const access = { ...ofSpec, flags: `${options.fileFlag ?? ""}${ofSpec.flags}` };
  const sampler = samplerOf(world, options);
  if (client !== undefined || !needsRecordedClient(spec)) for (const one of spec.members) void sampler(one.client.url);

  async function askMembers() {
    const etcd = await observeEndpoints(spec, world);
    const observation = await withPublished(spec, world, { at, hosts: {}, trust: {}, etcd });
    return Promise.all([
      Promise.all([observeAnswers(spec, world, observation), withLinks(spec, world, observation)]),
      examineMembers(spec, { ...evidenceOf({ spec, observation }), access }, world, { ...options, sampler }),
    ]);
  }
  const [[[asked, linked], details], hosts] = await Promise.all([
    askMembers(),
    perMember(everyone(spec), (member) => observeHost(spec, member, world)),
  ]);
  const etcd = Object.entries(asked.observation.etcd).map(([name, endpoint]) => {
    return [name, endpoint.state === "serving" ? (linked.etcd[name] ?? endpoint) : endpoint] as const;
  });
  const answers = { ...asked, observation: { ...asked.observation, hosts, etcd: Object.fromEntries(etcd) } };
  const evidence = withDetails(evidenceOf(answers, judgeCluster(answers)), details);
  const members = evidence.members.map((member) => withFiles(member, spec, hosts));
  return { ...evidence, members, access, at: world.clock.now() };
}

function observeHost(spec: Spec, member: MemberSpec, world: World): Promise<HostObservation> {
  const { name, host } = member;
  const observed = world.host(name).observe({ ...questionFor(spec, member, []), log: true });
  // A person may be typing the password.
  if (host.kind === "ssh" && host.become === "sudo-password") return observed;
  const error = new QuorateError("E_HOST_TIMEOUT", `${name}: the host gave no answer within ${hostMs / 1000} s`);
  return within<HostObservation, HostObservation>(hostMs, observed, { reach: "unreachable", error });
}

function withFiles(member: MemberEvidence, spec: Spec, hosts: Observation["hosts"]): MemberEvidence {
  const desired = spec.members.find(({ name }) => name === member.name);
  const host = reachableHost({ hosts }, member.name);
  if (desired === undefined || host === undefined || spec.tls === undefined) return member;
  return { ...member, served: withInstalled(member.served, spec, desired, host) };
}
