/** Observe a cluster and report its problems and risks. Never changes anything. */
import { asEtcdError } from "../../adapters/etcd/cluster.ts";
import { isKeptClientValid } from "../../adapters/pki/kept-client.ts";
import { certificateNameOf } from "../../cluster-file/clients/every-kind.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Advice } from "../../engine/diagnosis/advice/advice.ts";
import { advise } from "../../engine/diagnosis/advice/advise.ts";
import { lacksCause, withCause } from "../../engine/diagnosis/advice/causes.ts";
import type { AdvisedCluster } from "../../engine/diagnosis/advice/input.ts";
import { advisedMembers } from "../../engine/diagnosis/advice/of-members.ts";
import { accessTo } from "../../engine/diagnosis/evidence/access.ts";
import type { ClusterEvidence, MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { readingOf } from "../../engine/diagnosis/evidence/metrics-reading.ts";
import { evidenceOf } from "../../engine/diagnosis/evidence/of-observation.ts";
import { siteOf } from "../../engine/diagnosis/site-of.ts";
import { observeVerdict, verdictOnMembers } from "../../engine/diagnosis/verdict/observe-answers.ts";
import { readLiveUsers } from "../../engine/observe/auth.ts";
import { configurationFlags } from "../../engine/observe/configuration-file.ts";
import { configurationFileOf, type Flags } from "../../engine/observe/flags.ts";
import { keysGiveAccess } from "../../engine/observe/full-access.ts";
import { healthDeadline } from "../../engine/observe/health.ts";
import type { SeenMembers } from "../../engine/observe/identify-members.ts";
import { reporterOf } from "../../engine/observe/member-metrics.ts";
import { servingUrl, textOn, type Observation } from "../../engine/observe/observation.ts";
import { observeMembers } from "../../engine/observe/observe-members.ts";
import { observeEndpoints, observeTrust, withPublished } from "../../engine/observe/observe.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import type { BackupWorld, ConnectionWorld, World } from "../../world/world.ts";
import { backupSummary } from "../backup/backup-summary.ts";
import { connectionCertificates, expiriesOf, type ConnectionCertificates } from "../connect/connection-certificates.ts";
import { observeHosts, type Hosts } from "../run/survey/observe-hosts.ts";
import { advisedCluster, processOf } from "./advised-cluster.ts";
import { restoreNeeds } from "./restore-needs.ts";

/** @returns the most severe advice first; it includes hosts and members that do not answer */
export async function adviceOf(spec: Spec, world: World): Promise<Advice[]> {
  const at = world.clock.now();
  const [hosts, etcd, backup] = await Promise.all([
    observeHosts(spec, world, () => ({ program: "etcd" })),
    observeEndpoints(spec, world),
    backupSummary(spec, world),
  ]);
  const answered = { at, hosts, etcd, ...(await observeTrust(spec, world, hosts, at)) };
  const observation = await withPublished(spec, world, answered);
  const configurations = await readConfigurations(spec, world, hosts);
  const cluster = advisedCluster(spec, observation, (member, path) => configurations[`${member}:${path}`]);
  const needs = await Promise.all(spec.members.map((member) => restoreNeeds(spec, world, observation, member)));
  const members = cluster.members.map((member, index) => ({ ...member, restore: needs[index] }));
  const verdict = await observeVerdict(spec, world, observation);
  const access = accessTo(spec, (await world.authority.storedClient())?.files);
  const evidence = { ...evidenceOf({ spec, observation }, verdict), access };
  const exposure = {
    ...(await exposureOf(spec, world, observation)),
    serverUsers: await serverUsersOf(spec, world, observation),
  };
  const advice = advise({ ...cluster, members, backup, verdict, ...exposure, site: siteOf(evidence) });
  return withCauses(advice, evidence, world);
}

/** The certificates of those who need few keys or none, by their names in `quorate certs`. */
const narrowClients = [certificateNameOf("flannel"), "prometheus-scraper"];

async function exposureOf(
  spec: Spec,
  world: World,
  observation: Observation,
): Promise<Pick<AdvisedCluster, "isOpenToOutsideCa" | "keysWithFullAccess">> {
  if (!keysGiveAccess(spec) || platformKeeps(spec, "certificates")) return {};
  const hasOutsideCa = spec.tls?.ca.kind === "given";
  const keys: string[] = [];
  for (const name of narrowClients) if (await isKeptClientValid(spec, name, observation.at)) keys.push(name);
  if ((!hasOutsideCa && keys.length === 0) || !(await isAuthOff(spec, world, observation))) return {};
  return { isOpenToOutsideCa: hasOutsideCa, keysWithFullAccess: keys };
}

async function serverUsersOf(
  spec: Spec,
  world: World,
  { certificates, etcd }: Observation,
): Promise<AdvisedCluster["serverUsers"]> {
  const serving = spec.members.filter(({ name }) => etcd[name]?.state === "serving");
  const live = certificates === undefined ? undefined : await readLiveUsers({ ...spec, members: serving }, world);
  if (live?.enabled !== true) return undefined;
  const names = spec.members.map(({ name }) => [name, certificates?.members[name]?.server?.commonName ?? ""] as const);
  return Object.fromEntries(names.filter(([, user]) => (live.users[user]?.length ?? 0) > 0));
}

const authTimeoutMs = 3_000;

/** etcd is asked, since authentication may have been enabled without the cluster file. */
async function isAuthOff({ members }: Spec, { cluster }: World, observation: Observation): Promise<boolean> {
  const serving = members.find(({ name }) => observation.etcd[name]?.state === "serving");
  if (serving === undefined) return false;
  const { auth } = cluster.member(servingUrl(observation, serving));
  return (await auth.isEnabled(authTimeoutMs).catch(asEtcdError)) === false;
}

/** The same without a cluster file: what the members' API, their metrics and their certificates show. */
export async function adviceOfConnection(
  connection: Connection,
  world: ConnectionWorld & BackupWorld,
): Promise<Advice[]> {
  const [seen, backup] = await Promise.all([observeMembers(connection, world), backupSummary(connection, world)]);
  return adviceOnMembers(seen, await connectionCertificates(seen, world), world, backup);
}

export async function adviceOnMembers(
  seen: SeenMembers,
  certificates: ConnectionCertificates,
  world: ConnectionWorld,
  backup?: AdvisedCluster["backup"],
): Promise<Advice[]> {
  const { connection, observation } = seen;
  const verdict = await verdictOnMembers(seen, world);
  const evidence = evidenceOf({ spec: connection, observation }, verdict);
  const all = advise({
    ...advisedMembers(seen, expiriesOf(certificates)),
    backup,
    verdict,
    site: siteOf(evidence),
  });
  return withCauses(all, evidence, world);
}

/** Read the configuration files that etcd runs with in adopted clusters. Without any, no host is asked again. */
async function readConfigurations(spec: Spec, world: World, hosts: Hosts): Promise<Record<string, Flags>> {
  const questions = spec.members.flatMap(({ name: member }) => {
    const host = hosts[member];
    const process = host?.reach === "reachable" ? processOf(host) : undefined;
    const path = process && configurationFileOf(process.arguments, process.environment);
    return path === undefined || !path.startsWith("/") ? [] : [{ member, path }];
  });
  if (questions.length === 0) return {};
  const again = await observeHosts(spec, world, ({ name }) => ({
    texts: questions.filter(({ member }) => member === name).map(({ path }) => path),
  }));
  return Object.fromEntries(
    questions.flatMap(({ member, path }) => {
      const text = textOn(again[member], path);
      const flags = text === undefined ? undefined : configurationFlags(text);
      return flags === undefined ? [] : [[`${member}:${path}`, flags]];
    }),
  );
}

/** Asks doctor's judges about the advice that has a symptom. Only then are the metrics read, once. */
async function withCauses(all: Advice[], evidence: ClusterEvidence, world: ConnectionWorld): Promise<Advice[]> {
  if (!all.some(lacksCause)) return all;
  const { diagnose } = await import("../../engine/diagnosis/diagnose.ts");
  const members = await Promise.all(evidence.members.map((member) => withReading(member, world)));
  const { findings } = diagnose({ ...evidence, members });
  return all.map((advice) => withCause(advice, findings));
}

async function withReading(member: MemberEvidence, { cluster, clock }: ConnectionWorld): Promise<MemberEvidence> {
  if (member.api?.state !== "serving") return member;
  const read = await cluster.member(member.api.url).metrics?.(healthDeadline);
  if (read === undefined || (reporterOf(read) ?? member.id) !== member.id) return member;
  return { ...member, metrics: { first: readingOf(read, clock.now()) } };
}
