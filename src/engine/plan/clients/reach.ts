/** Asks the rule of new connections about a listed client and each member. */
import { invariant } from "../../../base/errors/errors.ts";
import { canDial, obstacleText } from "../../../base/tls/can-dial.ts";
import { clientSide, type Side } from "../../../base/tls/side.ts";
import { clientKinds } from "../../../cluster-file/clients/every-kind.ts";
import type { ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import { allows } from "../../../cluster-file/needed-user.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { ClientUse } from "../../observe/clients/client-facts.ts";
import type { Facts } from "../../observe/facts.ts";
import { isLive, isVoter } from "../../observe/quorum.ts";
import { casIn, loadedCas } from "../../observe/trusted-cas.ts";
import type { ClientPort } from "./access.ts";
import type { ClientScene } from "./scene.ts";
import { addressIn } from "../../../cluster-file/any-address.ts";
import { accepts } from "../../observe/clients/aliases.ts";

export interface ClientReach {
  /** The running voters at its endpoints. */
  readonly members: readonly string[];
  /** Those at the endpoints of each of its overrides. */
  readonly overridden: readonly (readonly string[])[];
  /** By member: why it could not use that one. */
  readonly obstacles: Readonly<Record<string, string>>;
}

export const isServed = ({ members, obstacles }: ClientReach): boolean => members.some((name) => !(name in obstacles));

export const servingPorts = (scene: ClientScene, now: Facts): ClientPort[] =>
  scene.portsAt(now).filter(({ own }) => isVoter(own) && isLive(own));

/** Whether a client that dials this URL on its own host arrives at that port. */
export function leadsTo(url: string, port: ClientPort, { aliases = [] }: ClientUse): boolean {
  const alias = aliases.find((one) => one.url === url);
  if (alias === undefined) return port.urls.includes(url);
  const ofScheme = port.listens.filter((listenUrl) => listenUrl.split(":")[0] === url.split(":")[0]);
  return alias.member === port.name && ofScheme.some((one) => accepts(one, alias.address, addressIn(url).port));
}

export function reachOf(scene: ClientScene, client: ListedClient, now: Facts): ClientReach {
  const uses = now.clients?.[client.name]?.uses;
  invariant(uses !== undefined, `there are no facts about ${client.name}`);
  const isUpdated = scene.choices.balancerUpdated === true && uses.presumed.length > 0;
  const urls = [...uses.endpoints, ...uses.presumed, ...(isUpdated ? desiredUrls(scene.spec) : [])];
  const ports = servingPorts(scene, now);
  const at = (some: readonly string[]): ClientPort[] =>
    ports.filter((port) => some.some((url) => leadsTo(url, port, uses)));
  const denial = denialOf(scene.spec, client, now);
  const obstacles: Record<string, string> = {};
  for (const port of at(urls.filter((url) => url.startsWith("https:")))) {
    const obstacle = handshakeObstacle(scene, uses, port, now) ?? denial;
    if (obstacle !== undefined) obstacles[port.name] = obstacle;
  }
  const namesAt = (some: readonly string[]): string[] => at(some).map(({ name }) => name);
  return { members: namesAt(urls), overridden: uses.overrides.map(namesAt), obstacles };
}

const desiredUrls = ({ members }: Spec): string[] => members.map(({ client }) => client.url);

/** A new cluster has no CA yet, so an empty set is unknown. */
const known = (cas: readonly string[] | undefined): readonly string[] | undefined =>
  cas?.length === 0 ? undefined : cas;

function handshakeObstacle(scene: ClientScene, uses: ClientUse, port: ClientPort, now: Facts): string | undefined {
  const { cas, certificate } = uses;
  const { own, side, name } = port;
  const { first = [], desired = [] } = scene.observation.trustAnchors ?? {};
  const issuers = own.issuer === "former" ? casIn(now.trusted).filter((ca) => !desired.includes(ca)) : desired;
  const listener: Side = {
    ...side,
    certificate: own.issuer && { commonName: "", names: [], issuers: known(issuers) },
    trustedCas: known(loadedCas(own, first)),
  };
  const dialler = clientSide("the client", {
    trustedCas: known(casIn(cas)),
    certificate: certificate && {
      commonName: certificate.user,
      names: certificate.names,
      issuers: known(casIn(certificate.issuer)),
    },
  });
  if (side.verifiesDiallers && certificate?.state === "expired") return "its certificate has expired";
  if (certificate?.state === "revoked" && own.list === "current") return "its certificate is revoked";
  const dial = { dialler, listener, host: undefined };
  const [obstacle] = canDial(dial, scene.observation.at).obstacles;
  if (obstacle?.kind !== "issuer") return obstacle && obstacleText(dial, obstacle);
  return obstacle.certificateOf === "dialler"
    ? `it has no certificate of a CA that ${name} trusts`
    : `it does not trust the CA of ${name}`;
}

function denialOf(spec: Spec, { kind, name }: ListedClient, { auth, clients }: Facts): string | undefined {
  const { certificate } = clients?.[name]?.uses ?? {};
  if (auth?.enabled !== "yes" || certificate === undefined) return undefined;
  const { roles = [] } = auth.users[certificate.user] ?? {};
  const flannelPrefix = clients?.[name]?.network?.prefix ?? spec.consumers.flannelPrefix;
  const asUsed = { ...spec, consumers: { ...spec.consumers, flannelPrefix } };
  if (allows(auth, roles, clientKinds[kind].prefix(asUsed, undefined))) return undefined;
  return `etcd has no user ${JSON.stringify(certificate.user)} with the rights that it needs`;
}
