/** What a restore will need of a member's host. Never changes anything. */
import { readCertificateFile } from "../../adapters/pki/supplied-pem.ts";
import type { RestoreNeeds } from "../../engine/diagnosis/advice/input.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { reachableHost, type Observation } from "../../engine/observe/observation.ts";
import { howToName, namesIn, observePeerRoutes, peersOf } from "../../engine/observe/peer-routes.ts";
import { peerProfile } from "../../adapters/pki/profile.ts";
import type { World } from "../../world/world.ts";

/** @returns undefined when the host cannot be reached */
export async function restoreNeeds(
  spec: Spec,
  world: World,
  observation: Observation,
  member: MemberSpec,
): Promise<RestoreNeeds | undefined> {
  const host = reachableHost(observation, member.name);
  if (host === undefined) return undefined;
  const address = await unnamedSourceOf(spec, world, member).catch((error: unknown) => {
    if (error instanceof QuorateError) return undefined;
    throw error;
  });
  return {
    freeBytes: host.disks[member.paths.data]?.freeBytes,
    localMembers: member.host.kind === "local" ? spec.members.length : undefined,
    unnamedSource: address === undefined ? undefined : { address, next: howToName(spec, member.name, address) },
  };
}

async function unnamedSourceOf(spec: Spec, world: World, member: MemberSpec): Promise<string | undefined> {
  const peers = peersOf(spec, member);
  if (spec.tls === undefined || peers.length === 0) return undefined;
  const names = nextNames(spec, world, member);
  const routes = await observePeerRoutes({ spec, world }, member.name, peers, { names, connects: false });
  return routes.find(({ isNamed }) => isNamed === false)?.source;
}

function nextNames(spec: Spec, { authority }: World, member: MemberSpec): readonly string[] {
  const supplied = spec.tls?.supplied?.[member.name];
  if (supplied !== undefined) return namesIn(readCertificateFile(supplied.cert) ?? "");
  return authority.peerNames?.(member.name) ?? peerProfile(spec, member).names;
}
