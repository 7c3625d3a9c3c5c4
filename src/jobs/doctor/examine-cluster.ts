/** Collects the evidence of a cluster that can be asked. It changes nothing, issues nothing and takes no lock. */
import { needsRecordedClient, type Connection } from "../../cluster-file/connection.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { observeLogs } from "../../engine/diagnosis/evidence/gather.ts";
import { accessTo } from "../../engine/diagnosis/evidence/access.ts";
import type { ClusterEvidence, MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { withCollected, type Collected } from "../../engine/diagnosis/evidence/merge.ts";
import { evidenceOf, type Answers } from "../../engine/diagnosis/evidence/of-observation.ts";
import { withLineage } from "../../engine/observe/founded-anew.ts";
import { readListing } from "../../engine/observe/member-list.ts";
import { reachableHost, type Observation } from "../../engine/observe/observation.ts";
import { observeMembers } from "../../engine/observe/observe-members.ts";
import { observeEndpoints, withLinks, withPublished } from "../../engine/observe/observe.ts";
import { judgeCluster } from "../../engine/diagnosis/verdict/judge-cluster.ts";
import { observeAnswers } from "../../engine/diagnosis/verdict/observe-answers.ts";
import type { ConnectionWorld, World } from "../../world/world.ts";
import { certificatesMeanwhile } from "./certificates-meanwhile.ts";
import { examineMembers, type ExamineOptions } from "./examine-members.ts";
import { withDetails } from "./details.ts";
import { collectedOnHosts } from "./host-members.ts";
import { withHostDeadline } from "../connect/machines/deadline.ts";
import { examineHosts } from "./hosts/examine-hosts.ts";
import { withInstalled } from "./read-certificates.ts";
import { samplerOf } from "./sample.ts";

export async function examineConnection(
  given: Connection,
  world: ConnectionWorld,
  options: Omit<ClusterExamineOptions, "fileFlag"> = {},
): Promise<ClusterEvidence> {
  const sampler = samplerOf(world, options);
  for (const { client } of given.members) sampler(client.url);
  const access = accessTo(given);
  const observing = observeMembers(given, world);
  const earlyCertificates = certificatesMeanwhile(given, world, observing);
  const asking = observing.then(async ({ connection, observation }) => {
    const answers = await observeAnswers(connection, world, observation);
    return { ...evidenceOf(answers, judgeCluster(answers)), access };
  });
  const sampling = observing.then(({ connection, observation }) => {
    const known = { ...evidenceOf({ spec: connection, observation }), access };
    return examineMembers(connection, known, world, { ...options, sampler, earlyCertificates });
  });
  const collecting = Promise.all([asking, containersOf(given, world, { ...options, asking })]);
  const withContainers = (known: ClusterEvidence, collected: InContainers | undefined): ClusterEvidence => {
    const at = world.clock.now();
    if (collected === undefined) return { ...known, at };
    const { unfinished, statefulSet } = collected;
    const restoresAtStart = given.workload?.restoresAtStart;
    return withCollected({ ...known, unfinished, statefulSet, restoresAtStart, at }, collected);
  };
  const telling = collecting.then((known) => options.samplingEnd?.addAnswers(withContainers(...known)));
  const [[asked, collected], details] = await Promise.all([collecting, sampling, telling]);
  return withContainers(withDetails(asked, details), collected);
}

type InContainers = Collected & Pick<ClusterEvidence, "unfinished" | "statefulSet">;

async function containersOf(
  { workload }: Connection,
  { containers, clock }: ConnectionWorld,
  {
    sinceMs = 3_600_000,
    volumes,
    isForRepair,
    mayBeUnfinished,
    asking,
  }: ClusterExamineOptions & { readonly asking: Promise<ClusterEvidence> },
): Promise<InContainers | undefined> {
  if (workload === undefined || containers === undefined) return undefined;
  const { examineContainers } = await import("./examine-containers.ts");
  return examineContainers(workload, {
    containers,
    sinceMs,
    now: clock.now(),
    volumes,
    isForRepair,
    mayBeUnfinished,
    asking,
  });
}

export interface ClusterExamineOptions extends ExamineOptions {
  /** What names the cluster file in an advised command: "", or words that begin with a space. */
  readonly fileFlag?: string | undefined;
  /** How far back the logs on the hosts are read. Default: an hour. */
  readonly sinceMs?: number | undefined;
  /** false: the volumes of members in containers are not read, since that needs a helper. */
  readonly volumes?: boolean | undefined;
  /** This machine's last run was a restore or a recovery that has not succeeded. */
  readonly mayBeUnfinished?: boolean | undefined;
  /** A repair follows in the same access, so the helpers that it needs may start early. */
  readonly isForRepair?: boolean | undefined;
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
  if (client !== undefined || !needsRecordedClient(spec)) for (const one of spec.members) sampler(one.client.url);
  const observing = observeApis(spec, world);
  const earlyCertificates = certificatesMeanwhile(spec, world, observing);
  const sampling = observing.then(({ observation }) => {
    const known = { ...evidenceOf({ spec, observation }), access };
    return examineMembers(spec, known, world, { ...options, sampler, earlyCertificates });
  });
  const collecting = Promise.all([
    observing,
    observing.then(({ observation }) => askMembers(spec, world, observation)),
    observeLogs(spec, bounded),
  ]).then(async ([apis, askedFirst, hosts]) => {
    const { answered } = apis;
    const asked = isListedAlike(spec, apis.observation, hosts)
      ? askedFirst
      : await askMembers(spec, world, await withPublished(spec, world, { ...apis.observation, etcd: answered, hosts }));
    const answers = {
      ...asked,
      observation: await withLineage(spec, world, { ...asked.observation, hosts }, answered),
    };
    const known = { ...evidenceOf(answers, judgeCluster(answers)), access, at: world.clock.now() };
    options.samplingEnd?.addAnswers(known);
    return { known, hosts };
  });
  const [{ known, hosts }, details, examined] = await Promise.all([
    collecting,
    sampling,
    examineHosts(spec, bounded, options),
  ]);
  const evidence = withDetails(known, details);
  const members = evidence.members.map((member) => withFiles(member, spec, hosts));
  const at = world.clock.now();
  return withCollected({ ...evidence, members, at }, collectedOnHosts(examined, at));
}

interface ObservedApis {
  readonly observation: Observation;
  /** What each address of the cluster file has answered, whichever member is there. */
  readonly answered: Observation["etcd"];
}

/** It waits for no host. */
async function observeApis(spec: Spec, world: World): Promise<ObservedApis> {
  const first = { at: world.clock.now(), hosts: {}, trust: {}, etcd: await observeEndpoints(spec, world) };
  return { observation: await withPublished(spec, world, first), answered: first.etcd };
}

/** A member whose peer URL is about to change is recognised only by the ID in its data, which its host shows. */
function isListedAlike(spec: Spec, observation: Observation, hosts: Observation["hosts"]): boolean {
  const { unexpectedMembers } = readListing(spec, { ...observation, hosts });
  return [...readListing(spec, observation).unexpectedMembers.keys()].every((name) => unexpectedMembers.has(name));
}

async function askMembers(spec: Spec, world: World, observation: Observation): Promise<Answers> {
  const [answers, linked] = await Promise.all([
    observeAnswers(spec, world, observation),
    withLinks(spec, world, observation),
  ]);
  // The reads may have shown that a member denies the login.
  const denials = Object.entries(answers.observation.etcd).filter(([, { state }]) => state === "denied");
  const etcd = { ...linked.etcd, ...Object.fromEntries(denials) };
  return { ...answers, observation: { ...linked, etcd } };
}

function withFiles(member: MemberEvidence, spec: Spec, hosts: Observation["hosts"]): MemberEvidence {
  const desired = spec.members.find(({ name }) => name === member.name);
  const host = reachableHost({ hosts }, member.name);
  if (desired === undefined || host === undefined || spec.tls === undefined) return member;
  return { ...member, served: withInstalled(member.served, spec, desired, host) };
}
