/** What the members' API shows, joined with what was found where they run. Nothing is changed. */
import type { ListedMember, Member, MemberStatus } from "../../../adapters/etcd/cluster.ts";
import { lineOf } from "../../../base/versions/versions.ts";
import { isLoopback } from "../../../cluster-file/address.ts";
import { addressIn, isAnyAddress } from "../../../cluster-file/any-address.ts";
import { specBehind, type Connection } from "../../../cluster-file/connection.ts";
import { saveDatabase } from "../../../data/salvage/served-database.ts";
import { accessTo } from "../../../engine/diagnosis/evidence/access.ts";
import type { MemberEvidence } from "../../../engine/diagnosis/evidence/cluster-evidence.ts";
import { evidenceOf } from "../../../engine/diagnosis/evidence/of-observation.ts";
import { siteOf } from "../../../engine/diagnosis/site-of.ts";
import { commandLineFlags } from "../../../engine/observe/flags.ts";
import { freshest } from "../../../engine/observe/member-list.ts";
import type { Observation } from "../../../engine/observe/observation.ts";
import { observeEndpoints } from "../../../engine/observe/observe.ts";
import { observeMembers } from "../../../engine/observe/observe-members.ts";
import type { LiveMember, MemberSettings, SeenUpgrade } from "../../../engine/upgrade/check.ts";
import type { Site, SiteMember } from "../../../platforms/site.ts";
import type { ConnectionWorld } from "../../../world/world.ts";
import { settingsOf } from "../../../engine/observe/settings/values.ts";
import type { MemberPlace, Subject } from "./subject.ts";

export interface AskedCluster extends Pick<SeenUpgrade, "listed" | "silence" | "here" | "v2Access"> {
  readonly subjects: readonly Subject[];
  readonly site: Site;
  /** The PEM text of the certificate with which the members have answered. */
  readonly clientCertificate?: string | undefined;
}

const deadlineMs = 5_000;

/** @param places those of other clusters are left out */
export async function askMembers(
  given: Connection,
  world: ConnectionWorld,
  places: readonly MemberPlace[],
): Promise<AskedCluster> {
  const { connection, observation } = await observeCluster(given, world);
  const client = await world.authority.storedClient();
  const evidence = { ...evidenceOf({ spec: connection, observation }), access: accessTo(given, client?.files) };
  const listed = freshest(observation)?.members;
  const members = listed === undefined ? [] : evidence.members.filter((member) => isStarted(member, listed));
  const subjects = await Promise.all(
    members.map((member) => {
      const endpoint = observation.etcd[member.name];
      const status = endpoint?.state === "serving" && endpoint.isProxy !== true ? endpoint.status : undefined;
      return subjectOf(member, status, placeOf(member, places), world);
    }),
  );
  const described = evidence.members.map((member): MemberEvidence => {
    const place = placeOf(member, places);
    const settings = subjects.find(({ seen }) => seen.name === member.name)?.seen.settings ?? place?.settings;
    return { ...member, origin: place?.origin, settings: settings && valuesOf(settings) };
  });
  const site = siteOf({ ...evidence, members: described });
  const [silence] = evidence.members.flatMap(({ api }) => (api !== undefined && "why" in api ? [api.why] : []));
  return {
    listed,
    silence,
    here: given.here,
    clientCertificate: members.some(answersOverTls) ? client?.cert : undefined,
    site,
    v2Access: v2AccessAt(site),
    subjects: listed === undefined ? places.map(stopped) : subjects,
  };
}

/** A cluster file names its members. Endpoints only lead to them. */
async function observeCluster(
  connection: Connection,
  world: ConnectionWorld,
): Promise<{ connection: Connection; observation: Observation }> {
  if (specBehind(connection) === undefined) return observeMembers(connection, world);
  const etcd = await observeEndpoints(connection, world);
  return { connection, observation: { at: world.clock.now(), hosts: {}, trust: {}, etcd } };
}

const answersOverTls = ({ api }: MemberEvidence): boolean => api?.state === "serving" && api.url.startsWith("https:");

const isStarted = ({ id }: MemberEvidence, listed: readonly ListedMember[]): boolean =>
  listed.some((entry) => entry.id === id && entry.name !== "");

/** Two clusters on one machine may have the same names. */
const placeOf = ({ id, name }: MemberEvidence, places: readonly MemberPlace[]): MemberPlace | undefined =>
  places.find((place) => place.id !== undefined && place.id === id) ??
  places.find((place) => place.id === undefined && place.name === name);

export const valuesOf = ({ flags }: MemberSettings): Record<string, string> =>
  Object.fromEntries(Object.entries(flags).map(([name, { value }]) => [name, value]));

export const stopped = ({ name, id, settings, data, tls }: MemberPlace): Subject => ({
  seen: { name, id, settings },
  data,
  tls,
});

async function subjectOf(
  { name, id, api }: MemberEvidence,
  status: MemberStatus | undefined,
  place: MemberPlace | undefined,
  world: ConnectionWorld,
): Promise<Subject> {
  const known = { name, id, settings: place?.settings, isPod: place?.origin?.pod !== undefined };
  if (status === undefined || api?.state !== "serving")
    return { seen: { ...known, silence: api !== undefined && "why" in api ? api.why : undefined }, data: place?.data };
  const member = world.cluster.member(api.url);
  const settings = await withCommandLine(member, place);
  return {
    seen: { ...known, settings, version: status.version, live: await liveOf(member, status) },
    data: place?.data,
    tls: place?.tls && { ...place.tls, settings: { ...(settings && valuesOf(settings)), ...place.tls.settings } },
    database: { bytes: Number(status.dbSize), save: (to) => saveDatabase(member, to) },
  };
}

/** The process tells its command line, but neither its variables nor its configuration file. */
async function withCommandLine(member: Member, place: MemberPlace | undefined): Promise<MemberSettings | undefined> {
  const found = place?.settings;
  if (found?.isComplete === true) return found;
  const words = await member.commandLine?.(deadlineMs);
  const given = settingsOf(commandLineFlags(words?.slice(1) ?? []));
  if (words === undefined || "config-file" in given) return found;
  const flags = Object.entries(given).map(([name, value]) => [name, { value, source: "command line" }] as const);
  return { flags: { ...found?.flags, ...Object.fromEntries(flags) }, isComplete: place?.isBehindScript === true };
}

async function liveOf(member: Member, { errors, downgradeTarget, version }: MemberStatus): Promise<LiveMember> {
  const values = (await member.metrics?.(deadlineMs))?.values;
  // Reads are left out, since quorate's own are among them.
  const writes = ["PUT", "POST", "DELETE"].map((method) => values?.get(`etcd_http_received_total{method="${method}"}`));
  const answer = lineOf(version) === "3.5" ? await member.httpAnswer?.("v2", deadlineMs) : undefined;
  return {
    errors,
    downgradeTarget,
    servesV2: answer && [200, 401].includes(answer.status),
    v2Writes: writes.reduce((sum: number, count) => sum + (count ?? 0), 0),
    v2Watchers: values?.get("etcd_debugging_store_watchers") ?? 0,
  };
}

/** curl has the same flags for TLS as etcdctl. Members that were found may be reached only through a tunnel. */
function v2AccessAt({ etcdctlWords: words = [], members }: Site): SeenUpgrade["v2Access"] {
  const flags = ["--cacert", "--cert", "--key"].flatMap((flag) =>
    words.includes(flag) ? [flag, words[words.indexOf(flag) + 1] ?? ""] : [],
  );
  const url = words.includes("--endpoints") ? members.map(httpUrlOf).find((one) => one !== undefined) : undefined;
  return { url, flags: words.includes("--insecure-skip-tls-verify") ? [...flags, "--insecure"] : flags };
}

/** With `listen-client-http-urls`, the client port speaks only gRPC. */
function httpUrlOf({ servingUrl, settings }: SiteMember): string | undefined {
  const listeners = settings?.["listen-client-http-urls"];
  if (servingUrl === undefined || !listeners) return servingUrl;
  const urls = listeners.split(",").filter((url) => /^https?:/.test(url) && URL.canParse(url));
  const isHere = isLoopback(addressIn(servingUrl).host);
  const reached = urls.find((url) => isHere || !isLoopback(addressIn(url).host));
  if (reached === undefined) return undefined;
  const url = new URL(reached);
  if (isAnyAddress(addressIn(reached).host)) url.hostname = new URL(servingUrl).hostname;
  return url.origin;
}
