/** What the members' ports show beyond their status. Every request is bounded, and none changes anything. */
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { HttpAnswer, ListedEvidence, StatusEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import type {
  ClusterEvidence,
  MemberEvidence,
  SourceReport,
} from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { latestValue } from "../../engine/diagnosis/judges/metrics.ts";
import { commandLineFlags, configurationFileOf } from "../../engine/observe/flags.ts";
import { isTimeout } from "../../engine/observe/observation.ts";
import { settingsOf } from "../../engine/observe/settings/values.ts";
import { activePeersIn, findUnheard, isTooShort, unheardIn, type Traffic } from "../../engine/observe/unheard-peers.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import type { CertificateReader } from "./certificates-meanwhile.ts";
import type { Details } from "./details.ts";
import { withLoss } from "./lost-members.ts";
import { portMs, presentedCertificates } from "./read-certificates.ts";
import { areHashesTrifling, readHashes, type Hashes } from "./read-hashes.ts";
import { readRewrites } from "./read-rewrites.ts";
import { readUsage } from "./read-usage.ts";
import { metricsMs, type Sample, type SampleOptions, type Sampler, type Sampling } from "./sample.ts";

export interface ExamineOptions extends SampleOptions {
  /** Also a large database is hashed, however long that takes. */
  readonly hashesAnySize?: boolean | undefined;
  /** false leaves out these requests, which read the database. */
  readonly hashes?: boolean | undefined;
  readonly usage?: boolean | undefined;
}

const deadlineMs = 3_000;

/** @param evidence with the status of each member of the connection */
export async function examineMembers(
  connection: Connection,
  evidence: ClusterEvidence,
  world: ConnectionWorld,
  options: ExamineOptions & { readonly sampler: Sampler; readonly earlyCertificates: CertificateReader },
): Promise<Details> {
  const hash = async (known: ClusterEvidence): Promise<Hashes | undefined> =>
    options.hashes === false ? undefined : readHashes(known, world, deadlineMs, options.hashesAnySize);
  const hashesEarly = areHashesTrifling(evidence);
  // These are too light to show in the samples.
  const meanwhile = Promise.all([
    hashesEarly ? hash(evidence) : undefined,
    Promise.all(
      evidence.members.map((member) =>
        member.api?.state === "unseen"
          ? withAdvertisedCertificate(evidence, member, world)
          : withPorts(member, peerToDial(connection, evidence, member), world, options.earlyCertificates),
      ),
    ),
    Promise.all(evidence.members.map((member) => runsWithoutJoining(evidence, member, world))),
  ]);
  // An examination that is aborted does not wait for them.
  meanwhile.catch(() => undefined);
  const samples = await samplesOf(evidence.members, options);
  const isAborted = options.signal?.aborted === true;
  const [earlyHashes, probed = evidence.members, unjoined = []] = isAborted ? [] : await meanwhile;
  const members = await withoutUnheard(withSamples(probed, samples), world, options.signal);
  const sampled = { ...evidence, members };
  const sources = members.flatMap((member, index) => reportsOn(member, samples[index]));
  if (options.signal?.aborted === true) return { members, sources };
  // These come after the samples, which would otherwise show their load.
  const [hashes, usage, rewrites] = await Promise.all([
    hashesEarly ? earlyHashes : hash(sampled),
    options.usage === false ? undefined : readUsage(sampled, world, deadlineMs),
    options.usage === false ? undefined : readRewrites(sampled, world, deadlineMs),
  ]);
  const asked = await Promise.all(
    members.map((member, index) =>
      withLoss(
        { ...member, peerPortAnswers: unjoined[index] },
        member.lost ?? usage?.lost?.[member.name],
        world,
        deadlineMs,
      ),
    ),
  );
  return {
    members: asked.map((member) => withStatus(member, { hash: hashes?.byMember.get(member.name), rewrites })),
    usage: usage?.usage,
    sources: [...sources, ...probed.flatMap(certificateReports), ...(hashes?.sources ?? []), ...(usage?.sources ?? [])],
  };
}

const withStatus = (member: MemberEvidence, more: Partial<StatusEvidence>): MemberEvidence =>
  member.api?.state === "serving" ? { ...member, api: { ...member.api, ...more } } : member;

const urlOf = ({ api }: MemberEvidence): string | undefined =>
  api?.url === undefined || api.state === "unseen" || !URL.canParse(api.url) ? undefined : api.url;

type Samples = readonly (Sample | undefined)[];

async function samplesOf(
  members: readonly MemberEvidence[],
  { sampler, samplingEnd }: SampleOptions & { readonly sampler: Sampler },
): Promise<Samples> {
  const samplings = members.map((member) => samplingOf(member, sampler));
  const all = (part: keyof Sampling): Promise<Samples> => Promise.all(samplings.map(async (one) => one?.[part]));
  const short = await all("short");
  if (samplingEnd?.wantsShortSample === true) samplingEnd.addShortSamples(withSamples(members, short));
  return all("whole");
}

const withSamples = (members: readonly MemberEvidence[], samples: Samples): MemberEvidence[] =>
  members.map((member, index) => withSample(member, samples[index]));

function samplingOf(member: MemberEvidence, sampler: Sampler): Sampling | undefined {
  if (member.api?.state === "serving" && member.api.isProxy === true) return undefined;
  const url = urlOf(member);
  // A member that was found silent at a URL that it only advertises would cause the same wait again.
  const isTried = member.api?.state !== "silent" || member.api.kind !== "unreachable";
  return url === undefined || !isTried ? undefined : sampler(url);
}

function withSample(member: MemberEvidence, { id, metrics, timings, hasRestarted }: Sample = {}): MemberEvidence {
  if (id !== undefined && id !== (member.id ?? id)) return member;
  if (metrics === undefined) return withStatus(member, { timings });
  const quotaBytes = latestValue(metrics, "etcd_server_quota_backend_bytes") ?? 0;
  const connectedTo = activePeersIn(Object.entries((metrics.second ?? metrics.first).values));
  const lost = hasRestarted === true ? "its process was restarted during the examination" : undefined;
  return withStatus({ ...member, metrics, lost }, { timings, connectedTo, ...(quotaBytes > 0 && { quotaBytes }) });
}

/** After a short sample, it listens on for peers that give no answer and that etcd still calls connected. */
async function withoutUnheard(
  members: readonly MemberEvidence[],
  world: ConnectionWorld,
  signal: AbortSignal | undefined,
): Promise<MemberEvidence[]> {
  const unanswered = members.flatMap(({ id, api }) => (api?.state === "serving" ? [] : (id ?? [])));
  const traffic = members.flatMap(trafficOf);
  const urls = members.filter((member) => trafficOf(member).length > 0).flatMap((member) => urlOf(member) ?? []);
  const listensOn = isTooShort(traffic) && signal?.aborted !== true;
  const unheard = listensOn ? await findUnheard(world, urls, unanswered) : unheardIn(traffic, unanswered);
  return members.map((member) => {
    const peers = member.api?.state === "serving" ? member.api.connectedTo : undefined;
    return withStatus(member, { connectedTo: peers?.filter((id) => !unheard.includes(id)) });
  });
}

function trafficOf({ metrics }: MemberEvidence): Traffic[] {
  if (metrics?.second === undefined) return [];
  const before = new Map(Object.entries(metrics.first.values));
  const after = new Map(Object.entries(metrics.second.values));
  return [{ before, after, intervalMs: metrics.second.at - metrics.first.at }];
}

/** Behind a forwarded port, the peer URL of a member may lead to something else. */
function peerToDial(connection: Connection, { listed }: ClusterEvidence, member: MemberEvidence): string | undefined {
  const isDirect = listed?.some(({ id, clientUrls }) => id === member.id && clientUrls.includes(urlOf(member) ?? ""));
  if (specBehind(connection) === undefined && isDirect !== true) return undefined;
  return connection.members.find(({ name }) => name === member.name)?.peer?.url;
}

const areDialledDirectly = (members: readonly MemberEvidence[], listed: readonly ListedEvidence[]): boolean =>
  members.some((one) => listed.some((entry) => entry.id === one.id && entry.clientUrls.includes(urlOf(one) ?? "")));

/** Its certificate may be the reason why it gave no answer at the URL that it advertises. */
async function withAdvertisedCertificate(
  { listed = [], members }: ClusterEvidence,
  member: MemberEvidence,
  world: ConnectionWorld,
): Promise<MemberEvidence> {
  const isOwn = (url: string): boolean =>
    listed.every(({ id, clientUrls }) => clientUrls.includes(url) === (id === member.id));
  const url = listed.flatMap(({ clientUrls }) => clientUrls).find((one) => one.startsWith("https:") && isOwn(one));
  if (url === undefined || !areDialledDirectly(members, listed)) return member;
  return { ...member, served: await presentedCertificates({ name: member.name, client: { url } }, world, portMs) };
}

/** A member that has never joined has no client URL, so only its peer port can show that it runs. */
async function runsWithoutJoining(
  { listed = [], members }: ClusterEvidence,
  { id }: MemberEvidence,
  { cluster }: ConnectionWorld,
): Promise<true | undefined> {
  const [url = ""] = listed.find((entry) => entry.id === id && entry.clientUrls.length === 0)?.peerUrls ?? [];
  if (!areDialledDirectly(members, listed) || !/^https?:/.test(url)) return undefined;
  // A listener that refuses this machine's certificate runs too.
  return (await cluster.peerServes(url, portMs)) || cluster.peerTlsError?.(url) !== undefined || undefined;
}

async function withPorts(
  member: MemberEvidence,
  peerUrl: string | undefined,
  world: ConnectionWorld,
  earlyCertificates: CertificateReader,
): Promise<MemberEvidence> {
  const { name, api } = member;
  const url = urlOf(member);
  if (url === undefined) return member;
  const endpoint = { name, client: { url }, ...(peerUrl !== undefined && { peer: { url: peerUrl } }) };
  const asked = api?.state === "serving" && api.isProxy !== true ? world.cluster.member(url) : undefined;
  const [served, v2, gateway, words] = await Promise.all([
    // A member that has answered late may have missed an early handshake.
    api?.state === "silent" && isTimeout(api)
      ? earlyCertificates(endpoint)
      : presentedCertificates(endpoint, world, portMs),
    asked?.httpAnswer?.("v2", portMs),
    asked?.httpAnswer?.("gateway", portMs),
    // A cluster file leads to the host, which shows more.
    member.service === undefined && (asked !== undefined || api?.state === "denied")
      ? world.cluster.member(url).commandLine?.(portMs)
      : undefined,
  ]);
  const settings = member.settings ?? settingsIn(words, name);
  const path = configurationFileOf(words ?? [], {});
  const configFile = path === undefined ? member.configFile : { path };
  return withStatus(
    { ...member, served, settings, configFile },
    { v2, gateway, isAuthEnabled: isAuthEnabled(gateway) },
  );
}

/** Behind a balancer, another member may have answered. A configuration file replaces all flags. */
function settingsIn(words: readonly string[] | undefined, name: string): MemberEvidence["settings"] {
  const flags = commandLineFlags(words?.slice(1) ?? []);
  const isAddress = name.includes(":");
  const isOwn = flags["name"] === undefined || isAddress ? Object.keys(flags).length > 0 : flags["name"].value === name;
  return isOwn && flags["config-file"] === undefined ? settingsOf(flags) : undefined;
}

/** etcd's own call for this is a Raft proposal. A read without a token tells the same. */
function isAuthEnabled(gateway: HttpAnswer | undefined): boolean | undefined {
  if (gateway?.status === 200) return false;
  return /user name is empty|CommonName of client|permission denied/.test(gateway?.error ?? "") || undefined;
}

function reportsOn({ name, api, metrics }: MemberEvidence, { areMetricsLate }: Sample = {}): SourceReport[] {
  if (api === undefined) return [];
  if (api.state === "unseen") return [{ kind: "api", of: name, state: "skipped", why: "no endpoint leads there" }];
  if (api.state !== "serving") return [{ kind: "api", of: name, state: "failed", why: api.why }];
  const ofApi: SourceReport = { kind: "api", of: name, state: "read" };
  if (api.isProxy === true)
    return [ofApi, { kind: "metrics", of: name, state: "skipped", why: "a gRPC proxy hides the members" }];
  const failure =
    areMetricsLate === true ? `/metrics did not answer within ${metricsMs / 1000} s` : "/metrics gives none";
  if (metrics === undefined) return [ofApi, { kind: "metrics", of: name, state: "failed", why: failure }];
  const why = metrics.second === undefined ? "only one reading, so no rates" : undefined;
  return [ofApi, { kind: "metrics", of: name, state: "read", why }];
}

function certificateReports({ name, api, served }: MemberEvidence): SourceReport[] {
  if (served !== undefined) return [{ kind: "certificates", of: name, state: "read" }];
  const isExpected = api?.state === "serving" && api.url.startsWith("https:");
  return isExpected ? [{ kind: "certificates", of: name, state: "failed", why: "no TLS handshake in time" }] : [];
}
