/** What a survey needs for the rule of new connections, besides its observation. */
import { streamFile } from "../../../adapters/host/stream-file.js";
import { certificatesIn, validityOf } from "../../../adapters/pki/pem.js";
import { crlIn } from "../../../adapters/pki/read-crl.js";
import { ifQuorateError } from "../../../base/errors/errors.js";
import type { Crl } from "../../../base/tls/side.js";
import type { MemberSpec } from "../../../cluster-file/spec.js";
import { installedSets } from "../../../engine/observe/member-tls.js";
import { reachableHost, type Observation } from "../../../engine/observe/observation.js";
import { perMember } from "../../../engine/observe/observe.js";
import { questionAbout } from "../../../engine/observe/question.js";
import type { TlsOutlook } from "../../../engine/plan/connections/simulate.js";
import type { HostSite } from "../../../world/upkeep-world.js";

/** A larger CRL is not read, and counts as unknown. */
const largestCrlBytes = 1 << 20;

/**
 * Issues quorate's certificate for a cluster that has had a supplied one so far. Without it, no member could be asked.
 * It never creates a CA.
 */
export async function issueMissingClient({ world: { authority } }: HostSite): Promise<void> {
  if (authority.memory === undefined || (await authority.storedClient()) !== undefined) return;
  if ((await authority.trusted()) === undefined) return;
  // The hazards explain a CA that cannot sign.
  await authority.client().catch(ifQuorateError);
}

/** @returns undefined unless quorate installs the members' certificates */
export async function surveyTls(
  site: HostSite,
  observation: Observation,
  version: string,
): Promise<TlsOutlook | undefined> {
  const { spec, world } = site;
  if (spec.tls === undefined) return undefined;
  const upcoming = await world.authority.upcoming?.(installedSets(spec, observation.hosts), observation.at);
  if (upcoming === undefined) return undefined;
  const reached = spec.members.filter(({ name }) => reachableHost(observation, name) !== undefined);
  const crls = await perMember(reached, (member) => readCrls(site, member, version));
  return { ...upcoming, crls, oldestCaFrom: await oldestCaFrom(site).catch(ifQuorateError) };
}

/** @throws QuorateError E_PEM */
async function oldestCaFrom({ world }: HostSite): Promise<number | undefined> {
  const pem = await world.authority.trusted();
  if (pem === undefined) return undefined;
  return Math.min(...certificatesIn(pem, "the trusted CAs").map((ca) => validityOf(ca).notBefore.getTime()));
}

async function readCrls(site: HostSite, member: MemberSpec, version: string): Promise<Record<string, Crl>> {
  const paths = ["client-crl-file", "peer-crl-file"].flatMap((flag) => site.spec.etcd.settings[flag] ?? []);
  const crls: Record<string, Crl> = {};
  for (const path of new Set(paths.filter((one) => one.startsWith("/")))) {
    const crl = await readCrl(site, member, path, version).catch(ifQuorateError);
    if (crl !== undefined) crls[path] = crl;
  }
  return crls;
}

async function readCrl(
  { spec, world }: HostSite,
  member: MemberSpec,
  path: string,
  version: string,
): Promise<Crl | undefined> {
  const host = world.host(member.name);
  const seen = await host.observe({ ...questionAbout(member, spec.service), stats: [path] });
  if (seen.reach !== "reachable") return undefined;
  if (seen.stats[path] === undefined) return { unusable: `${path} is missing` };
  if (seen.stats[path].size > largestCrlBytes) return undefined;
  // The size of a link is not that of its target.
  for await (const part of streamFile(host, path))
    return part.length > largestCrlBytes ? undefined : crlIn(Buffer.from(part), path, version);
  return undefined;
}
