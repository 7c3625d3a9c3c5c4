/** What a survey needs for the rule of new connections, besides its observation. */
import { streamFile } from "../../../adapters/host/stream-file.ts";
import { certificatesIn, validityOf } from "../../../adapters/pki/pem.ts";
import { crlIn } from "../../../adapters/pki/read-crl.ts";
import { ifQuorateError } from "../../../base/errors/errors.ts";
import type { Crl } from "../../../base/tls/side.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { installedSets } from "../../../engine/observe/member-tls.ts";
import { reachableHost, type Observation } from "../../../engine/observe/observation.ts";
import { perMember } from "../../../engine/observe/observe.ts";
import { questionAbout } from "../../../engine/observe/question.ts";
import type { TlsOutlook } from "../../../engine/plan/connections/simulate.ts";
import type { HostSite } from "../../../world/upkeep-world.ts";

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
