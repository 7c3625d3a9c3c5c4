/** Records what only the members' present certificates show of a supplied CA, before a change replaces them. */
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { reachableHost, type Observation } from "../../../engine/observe/observation.ts";
import { questionFor } from "../../../engine/observe/question.ts";
import { peerDialler } from "../../../adapters/pki/peer-dialler.ts";
import { servedCertificate } from "../../../adapters/pki/served.ts";
import type { World } from "../../../world/world.ts";
import { settingOf } from "../../../engine/observe/member-start.ts";

/** Milliseconds for a peer listener to show its certificate. */
const dialTimeoutMs = 2_000;

/** Writes only to the operator's records, and only once for each member. */
export async function rememberTrust(spec: Spec, world: World, observation: Observation): Promise<void> {
  const { memory } = world.authority;
  if (memory === undefined || spec.tls?.ca.kind !== "given") return;
  if (Object.values(observation.trust).some(({ foreignCa }) => !foreignCa)) await memory.recordCa();
  const adopted = spec.members.filter(
    ({ name }) =>
      observation.trust[name] === undefined &&
      reachableHost(observation, name)?.data.kind === "member" &&
      !memory.knowsPeerOf(name),
  );
  const found = await Promise.all(adopted.map((member) => readPeerCertificate(spec, world, observation, member)));
  for (const [index, { name }] of adopted.entries()) {
    const pem = found[index];
    if (pem !== undefined) await memory.recordPeer(name, pem);
  }
}

/** From the listener of a member that runs, or else from the file that its unit names. */
async function readPeerCertificate(
  spec: Spec,
  world: World,
  observation: Observation,
  member: MemberSpec,
): Promise<string | undefined> {
  const host = reachableHost(observation, member.name);
  const { address, port } = member.peer;
  if (host?.service.state === "running") {
    const socket = await (world.peerThrough ?? world.through)?.({ host: address, port }).catch(() => undefined);
    const identity = peerDialler(spec, await world.authority.storedClient(), world.authority);
    const { chain } = await servedCertificate(address, port, identity, dialTimeoutMs, socket);
    if (chain.length > 0) return chain.join("");
  }
  const path = settingOf(member, host, "peer-cert-file");
  if (path === undefined || !/^\/[\w./@+-]+$/.test(path)) return undefined;
  const answer = await world.host(member.name).observe({ ...questionFor(spec, member, []), certificates: [path] });
  const pem = answer.reach === "reachable" ? answer.certificates?.[path] : undefined;
  return pem?.includes("-----END CERTIFICATE-----") === true ? pem : undefined;
}
