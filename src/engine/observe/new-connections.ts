/** Asks the rule of new connections about every pair of members, and about a client and each member. Pure. */
import { canDial, obstacleText, type Dial, type DialVerdict } from "../../base/tls/can-dial.ts";
import { hasTlsAt, memberSide, type Crl, type Port, type Settings, type Side } from "../../base/tls/side.ts";
import { addressIn } from "../../cluster-file/any-address.ts";
import { everyone, type MemberSpec, type Spec } from "../../cluster-file/spec.ts";
import type { Facts, MemberFacts } from "./facts.ts";
import type { TlsState } from "./member-tls.ts";
import { trustPaths } from "./question.ts";
import { loadedCas } from "./trusted-cas.ts";

export interface NewConnection extends Dial, DialVerdict {
  /** The same for the same two ends and port. */
  readonly id: string;
  readonly port: Port;
  /** The members at its ends: one for a client's connection, else two. */
  readonly members: readonly string[];
}

export interface TlsScene {
  readonly spec: Spec;
  readonly facts: Facts;
  readonly state: TlsState;
  /** Milliseconds since the epoch. */
  readonly at: number;
  /** Who dials the client ports. */
  readonly clients?: readonly Side[];
}

/** A member that does not run is judged by its next start. A port without TLS is left out. */
export function newConnections(scene: TlsScene): NewConnection[] {
  const { spec, facts, state, at, clients = [] } = scene;
  const ends = everyone(spec).flatMap((member) => {
    const own = facts.members[member.name];
    const settings = state.members[member.name]?.[own?.process === "up" ? "running" : "next"];
    if (own === undefined || settings === undefined) return [];
    const end = { member, own, settings };
    return { ...end, peer: sideOf(scene, end, "peer") };
  });
  return ends.flatMap((end) => {
    const { member, own, settings } = end;
    const toPort = (port: Port, listener: Side, url: string, diallers: readonly Side[]): NewConnection[] =>
      (hasTlsAt(port, settings) === true ? diallers : []).map((dialler) => {
        const dial = { dialler, listener, host: URL.canParse(url) ? addressIn(url).host : undefined };
        const members = port === "peer" ? [dialler.name, member.name] : [member.name];
        return { ...dial, ...canDial(dial, at), id: `${dialler.name} ${member.name} ${port}`, port, members };
      });
    const peers = ends.filter((other) => other !== end).map(({ peer }) => peer);
    const [clientUrl = member.client.url] = settings["advertise-client-urls"]?.split(",") ?? [];
    // Without the member list, the cluster file may have an address that the others do not know yet.
    const peerUrl = own.listedPeerUrl || (own.listed === "unknown" && facts.formed !== "no" ? "" : member.peer.url);
    return [
      ...toPort("peer", end.peer, peerUrl, peers),
      ...toPort("client", sideOf(scene, end, "client"), clientUrl, clients),
    ];
  });
}

/** The connections that cannot be opened afterwards, although nothing spoke against them before. */
export function lostConnections(before: readonly NewConnection[], after: readonly NewConnection[]): NewConnection[] {
  const broken = new Set(before.filter(isBroken).map(({ id }) => id));
  return after.filter((connection) => isBroken(connection) && !broken.has(connection.id));
}

export const isBroken = ({ answer }: NewConnection): boolean => answer === "no";

/** @param verb such as "cannot" @returns a clause with both ends and the first obstacle */
export function connectionText(connection: NewConnection, verb: string): string {
  const { dialler, listener, obstacles } = connection;
  const reasons = obstacles.slice(0, 1).map((obstacle) => obstacleText(connection, obstacle));
  return [`${dialler.name} ${verb} open a new connection to ${listener.name}`, ...reasons].join(": ");
}

interface End {
  readonly member: MemberSpec;
  readonly own: MemberFacts;
  readonly settings: Settings;
}

/** Only the files that quorate installs are known. An adopted member's settings name others. */
function sideOf({ spec, state }: TlsScene, { member, own, settings }: End, port: Port): Side {
  const { texts, list } = trustPaths(spec, member);
  const { server, peer, peerCas, crls } = state.members[member.name] ?? {};
  const prefix = port === "peer" ? "peer-" : "";
  const certificates = { [texts.server]: server, [texts.peer]: peer };
  const loaded = loadedCas(own, state.firstCas);
  const cas = {
    [texts.ca]: loaded?.length === 0 ? undefined : loaded,
    ...(texts.peerCa !== undefined && { [texts.peerCa]: peerCas }),
  };
  const lists = { ...crls, [list]: managedCrl(own, state) };
  return memberSide(member.name, port, settings, {
    certificate: certificates[settings[`${prefix}cert-file`] ?? ""],
    trustedCas: cas[settings[`${prefix}trusted-ca-file`] ?? ""],
    crl: lists[settings[`${port}-crl-file`] ?? ""],
  });
}

function managedCrl({ list, membership }: MemberFacts, { revoked }: TlsState): Crl | undefined {
  if (list === "current" || list === "former") return { serials: revoked };
  return list === undefined && membership === "desired" ? { unusable: "is missing" } : undefined;
}
