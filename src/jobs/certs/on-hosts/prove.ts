/** Checks a renewal by new connections, since open ones outlast their certificates. */
import { leafIn, readableCertificates } from "../../../adapters/pki/leaf-certificate.ts";
import { fingerprintsOf } from "../../../adapters/pki/pem.ts";
import type { Dialler } from "../../../adapters/pki/served.ts";
import { canDial, obstacleText } from "../../../base/tls/can-dial.ts";
import { clientSide, memberSide, type Port } from "../../../base/tls/side.ts";
import type { Url } from "../../../cluster-file/resolve/endpoint.ts";
import type { FoundTrust } from "../../../cluster-file/workload.ts";
import type { Ports } from "../../../world/open-ports.ts";
import { boundUrls, dialable, listenerFlags, urlText, type Listener } from "../../../engine/observe/settings/urls.ts";
import { settingsOf } from "../../../engine/observe/settings/values.ts";
import { programs } from "./clients.ts";
import { memberNameOn } from "./decide.ts";
import { certificatesOf, endOf, fileAt, type Leaf } from "./leaves.ts";
import type { ClientUse, ConnectionCheck } from "./report.ts";
import type { HostSurvey } from "./survey.ts";
import { isLoopback } from "../../../cluster-file/address.ts";
import { urlsFromOwnHost } from "../../../engine/observe/settings/routes.ts";
import { onItsHost } from "../../connect/discovery/member-certificates.ts";

/** Where a member's own host reaches its listeners with TLS. */
export type Listeners = Readonly<Record<Port | "health", Url | undefined>>;

export function listenersOn({ found }: HostSurvey): Listeners {
  function urlOf(listener: Listener): Url | undefined {
    if (found === undefined) return undefined;
    const member = onItsHost(found, listener === "peer" ? "peer" : "client");
    const urls = urlsFromOwnHost(member, listener).filter(({ scheme }) => scheme === "https");
    // Only the addresses that a container advertises are known to lead into it.
    if (found.member.supervisor.kind === "container") return dialable(urls)[0];
    // An advertised address may be a balancer's.
    const bound = boundUrls(member.flags, listener).map(({ host }) => host);
    const own = urls.filter(({ host }) => isLoopback(host) || [...member.addresses, ...bound].includes(host));
    return member.network === undefined ? (dialable(own)[0] ?? own[0]) : urls[0];
  }
  const client = urlOf("client");
  const hasHttpPort = found?.member.flags[listenerFlags.http.bound] !== undefined;
  return { client, peer: urlOf("peer"), health: hasHttpPort ? urlOf("http") : client };
}

export interface MemberProof {
  readonly host: HostSurvey;
  /** As they are after the renewal. */
  readonly leaves: readonly Leaf[];
  readonly probes: Readonly<Record<Port, FoundTrust>>;
  readonly ports: Ports;
}

const diallerOf = ({ ca = "", cert, key }: FoundTrust): Dialler =>
  cert === undefined || key === undefined ? { ca } : { ca, cert, key: key.reveal() };

export async function checkMember(proof: MemberProof, now: number): Promise<ConnectionCheck> {
  const { host, leaves, probes, ports } = proof;
  const of = memberNameOn(host);
  const failed = (text: string): ConnectionCheck => ({ of, passed: false, text });
  const listeners = listenersOn(host);
  const leafAt = (port: Port): Leaf | undefined =>
    leaves.find((leaf) => leaf.host === host && leaf.uses.includes(port === "peer" ? "peer" : "server"));
  if ((listeners.client ?? listeners.peer) === undefined) return failed("its settings show no address with TLS");
  for (const port of ["peer", "client"] as const) {
    const url = listeners[port];
    const leaf = leafAt(port);
    if (url === undefined || leaf === undefined) continue;
    const { chain, reason } = await ports.served(url, diallerOf(probes[port]));
    const [served] = readableCertificates(chain[0]);
    if (served === undefined) return failed(`${urlText(url)}: ${reason ?? "no certificate"}`);
    if (!served.raw.equals(leaf.certificate.raw))
      return failed(`${urlText(url)} presents another certificate than ${leaf.file.real}; restart that member`);
    if (endOf(served) < now) return failed(`${urlText(url)} presents an expired certificate`);
  }
  const canLogIn = probes.client.cert !== undefined || host.trusted.client === undefined;
  if (listeners.health === undefined || !canLogIn || leafAt("client")?.issuers[0] === undefined)
    return {
      of,
      passed: true,
      text: "new connections get its certificates; quorate has no credentials to ask for its health",
    };
  const why = await ports.whyUnhealthy(listeners.health, diallerOf(probes.client));
  if (why !== undefined) return failed(`it is not healthy: ${why}`);
  return { of, passed: true, text: "healthy, and new connections get its certificates" };
}

/** Only the client has its key, so the rule of new connections judges its file. Pure. */
export function checkClient(use: ClientUse, leaf: Leaf, hosts: readonly HostSurvey[], now: number): ConnectionCheck {
  const of = `${programs[use]} on ${leaf.host.name}`;
  const [obstacle] = hosts.flatMap((host) => {
    if (host.found === undefined) return [];
    const cas = certificatesOf(fileAt(host, host.trusted.client));
    const settings = settingsOf(host.found.member.flags);
    const dial = {
      dialler: clientSide(programs[use], { certificate: leafIn(leaf.file.certificates, cas, now) }),
      listener: memberSide(memberNameOn(host), "client", settings, { trustedCas: fingerprintsOf(cas) }),
      host: undefined,
    };
    return canDial(dial, now).obstacles.map((one) => obstacleText(dial, one));
  });
  return { of, passed: obstacle === undefined, text: obstacle ?? "its certificate fits the members' settings" };
}
