/** etcd's settings and certificates for a case, in every place. Pure. */
import { membersOf, type Traits } from "./case.js";

/** A layout says where a site has its members. In a pod's template, the member is `$(POD_NAME)`. */
export interface Layout {
  /** @returns the address or name in the member's URLs. It is also asked for `formerMember`, which never runs. */
  hostOf(member: string): string;
  /** @returns the address on which the member can listen */
  addressOf(member: string): string;
  /** The member's process finds its data here. */
  readonly dataDirectory: string;
  /** The member's process finds `ca.crt`, `tls.crt` and `tls.key` here. */
  readonly tlsDirectory: string;
}

/** A bootstrap is what the settings say about the first start. Stripped settings say nothing. */
export type Bootstrap = { readonly listed: readonly string[]; readonly state: "new" | "existing" } | "stripped";

/** Settings are etcd's flags without their dashes. */
export type Settings = Readonly<Record<string, string>>;

/** Outdated settings still list this member, which was removed. */
export const formerMember = "etcd-9";

export const rootPassword = "open-sesame-7";

/** An aged cluster takes a Raft snapshot after so many entries. */
export const snapshotCount = 10;

export const hasAuthority = ({ security }: Traits): boolean => security === "mutual" || security === "wildcard";

const schemeOf = (traits: Traits): string =>
  hasAuthority(traits) || traits.security === "auto-tls" ? "https" : "http";

export const peerUrlOf = (traits: Traits, layout: Layout, member: string): string =>
  `${schemeOf(traits)}://${layout.hostOf(member)}:2380`;

export const clientUrlOf = (traits: Traits, layout: Layout, member: string): string =>
  `${schemeOf(traits)}://${layout.hostOf(member)}:2379`;

export const initialClusterOf = (traits: Traits, layout: Layout, listed: readonly string[]): string =>
  listed.map((member) => `${member}=${peerUrlOf(traits, layout, member)}`).join();

/** @returns the members that bootstrap the cluster. The others come by `member add`. */
export function foundersOf(traits: Traits): string[] {
  const members = membersOf(traits);
  if (traits.bootstrap === "grown") return members.slice(0, 1);
  // The last member has replaced the former one. A StatefulSet or a cluster of two has shrunk instead.
  const hasReplaced = traits.bootstrap === "outdated" && members.length > 2 && traits.seenFrom !== "kube";
  return hasReplaced ? members.slice(0, -1) : members;
}

/** @returns the bootstrap of the member's first start */
export function firstBootstrapOf(traits: Traits, member: string): Bootstrap {
  const members = membersOf(traits);
  const founders = foundersOf(traits);
  if (!founders.includes(member)) return { listed: members.slice(0, members.indexOf(member) + 1), state: "existing" };
  return { listed: traits.bootstrap === "outdated" ? [...founders, formerMember] : founders, state: "new" };
}

/** @returns the bootstrap that the owner's files have at the time of the fault */
export function lastBootstrapOf(traits: Traits, member: string): Bootstrap {
  if (traits.bootstrap === "stripped") return "stripped";
  if (traits.bootstrap === "existing") return { listed: membersOf(traits), state: "existing" };
  return firstBootstrapOf(traits, member);
}

export function settingsOf(traits: Traits, layout: Layout, member: string, bootstrap: Bootstrap): Settings {
  return {
    name: member,
    "data-dir": layout.dataDirectory,
    "advertise-client-urls": clientUrlOf(traits, layout, member),
    ...listenerSettings(traits, layout, member),
    ...(bootstrap !== "stripped" && {
      "initial-advertise-peer-urls": peerUrlOf(traits, layout, member),
      "initial-cluster": initialClusterOf(traits, layout, bootstrap.listed),
      "initial-cluster-state": bootstrap.state,
      "initial-cluster-token": "shop",
    }),
    ...securitySettings(traits, layout),
    ...(traits.age === "aged" && { "snapshot-count": String(snapshotCount) }),
    // Several clusters share a few cores, where heartbeats of 100 ms are late.
    "heartbeat-interval": "250",
    "election-timeout": "1250",
  };
}

function listenerSettings(traits: Traits, layout: Layout, member: string): Settings {
  const { listeners } = traits;
  const origin = `${schemeOf(traits)}://${listeners === "own" ? layout.addressOf(member) : "0.0.0.0"}`;
  return {
    "listen-client-urls": `${origin}:2379`,
    "listen-peer-urls": `${origin}:2380`,
    ...(listeners === "http-port" && { "listen-client-http-urls": `${origin}:2382` }),
    ...(listeners === "metrics-port" && { "listen-metrics-urls": "http://0.0.0.0:2381" }),
  };
}

function securitySettings(traits: Traits, { tlsDirectory }: Layout): Settings {
  if (traits.security === "auto-tls") return { "auto-tls": "true", "peer-auto-tls": "true" };
  // The default cost takes a tenth of a second for each command.
  if (traits.security === "password") return { "bcrypt-cost": "4" };
  if (!hasAuthority(traits)) return {};
  const settingsFor = (side: string): Settings => ({
    [`${side}cert-file`]: `${tlsDirectory}/tls.crt`,
    [`${side}key-file`]: `${tlsDirectory}/tls.key`,
    [`${side}trusted-ca-file`]: `${tlsDirectory}/ca.crt`,
    [`${side}client-cert-auth`]: "true",
  });
  return { ...settingsFor(""), ...settingsFor("peer-") };
}

/** @returns the alternative names of a certificate for these members. A wildcard needs a dot in their hosts' names. */
export function certificateNamesOf(traits: Traits, layout: Layout, members: readonly string[]): string[] {
  const names = members.map((member) => {
    const host = layout.hostOf(member);
    if (traits.names === "addresses") return `IP:${host}`;
    return `DNS:${traits.security === "wildcard" ? host.replace(/^[^.]+/, "*") : host}`;
  });
  return [...new Set(names)];
}

/**
 * etcd accepts the password also before authentication is enabled.
 * @param tlsDirectory where etcdctl finds the files of `certificatesFor`
 * @returns all of etcdctl's flags but the endpoint
 */
export function etcdctlFlags(traits: Traits, tlsDirectory: string): string[] {
  if (traits.security === "password") return [`--user=root:${rootPassword}`];
  if (traits.security === "auto-tls") return ["--insecure-transport=false", "--insecure-skip-tls-verify"];
  if (!hasAuthority(traits)) return [];
  return [`--cacert=${tlsDirectory}/ca.crt`, `--cert=${tlsDirectory}/tls.crt`, `--key=${tlsDirectory}/tls.key`];
}
