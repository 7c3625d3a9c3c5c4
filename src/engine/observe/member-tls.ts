/** What decides each member's next handshake: the certificates on its disk, and the settings of its process. Pure. */
import type { Reachable } from "../../adapters/host/host.ts";
import type { InstalledLeaves, InstalledSet } from "../../adapters/pki/authority.ts";
import type { Crl, Settings } from "../../base/tls/side.ts";
import { everyone, type MemberSpec, type Spec } from "../../cluster-file/spec.ts";
import { flagsOfEtcd } from "./drift.ts";
import type { Flags } from "./flags.ts";
import { startIn, startOf } from "./member-start.ts";
import { reachableHost, type Observation } from "./observation.ts";
import { keptUnitPath, trustPaths } from "./question.ts";
import { configIn } from "./unit-command.ts";

/** What is absent is unknown. */
export interface MemberTlsState extends InstalledLeaves {
  /** The settings that its process runs with. */
  readonly running?: Settings | undefined;
  /** The settings of its next start. */
  readonly next?: Settings | undefined;
  /** The CRLs on its host that quorate does not manage, by path. */
  readonly crls?: Readonly<Record<string, Crl>> | undefined;
}

export interface TlsState {
  readonly members: Readonly<Record<string, MemberTlsState>>;
  /** The serials on quorate's own CRL, once that is up to date. */
  readonly revoked: readonly string[];
  /** As in `TrustAnchors`. */
  readonly firstCas: readonly string[];
}

export function tlsStateOf(spec: Spec, observation: Observation): TlsState {
  const { certificates, trustAnchors } = observation;
  const members = everyone(spec).map((member): [string, MemberTlsState] => {
    const host = reachableHost(observation, member.name);
    const running = settingsOf(host && runningFlags(member, host));
    const next = settingsOf(startOf(member, host)?.flags);
    return [member.name, { ...certificates?.members[member.name], running, next }];
  });
  return {
    members: Object.fromEntries(members),
    revoked: certificates?.revoked ?? [],
    firstCas: trustAnchors?.first ?? [],
  };
}

export const withMemberTls = (state: TlsState, name: string, change: MemberTlsState): TlsState => ({
  ...state,
  members: { ...state.members, [name]: { ...state.members[name], ...change } },
});

/** The settings in the text of a unit or a run script. */
export const settingsInUnit = (text: string): Settings | undefined => settingsOf(startIn(text).flags);

const settingsOf = (flags: Flags | undefined): Settings | undefined =>
  flags && Object.fromEntries(Object.entries(flags).map(([name, { value }]) => [name, value]));

/** After a killed run, the unit on disk may be newer than the process. The unit of the process was kept then. */
function runningFlags(member: MemberSpec, { service, texts, foreignStart }: Reachable): Flags | undefined {
  if (service.config === undefined) return flagsOfEtcd(foreignStart?.running);
  const units = [texts[member.paths.unit], texts[keptUnitPath(member)]];
  const text = units.find((unit) => unit !== undefined && configIn(unit) === service.config);
  return text === undefined ? undefined : startIn(text).flags;
}

/** The certificate files of each member whose host has all of them, former members included. */
export function installedSets(spec: Spec, hosts: Observation["hosts"]): Record<string, InstalledSet> {
  const sets: Record<string, InstalledSet> = {};
  for (const member of everyone(spec)) {
    const texts = reachableHost({ hosts }, member.name)?.texts ?? {};
    const paths = trustPaths(spec, member).texts;
    const { [paths.ca]: ca, [paths.server]: server, [paths.peer]: peer } = texts;
    if (ca === undefined || server === undefined || peer === undefined) continue;
    sets[member.name] = { ca, server, peer, ...(paths.peerCa !== undefined && { peerCa: texts[paths.peerCa] }) };
  }
  return sets;
}
