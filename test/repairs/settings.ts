/** etcd's settings and certificates for a case, in every place. Pure. */
import { membersOf, type Traits } from "./case.ts";
import { walDirectoryOf, type Quirk } from "./quirks.ts";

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

export const logFile = "/var/log/etcd/etcd.log";

const advertisedByAll: Partial<Record<Quirk, string>> = {
  "advertises-loopback": "127.0.0.1",
  "advertises-any": "0.0.0.0",
};

export const hasAuthority = ({ security }: Traits): boolean => security === "mutual" || security === "wildcard";

const schemeOf = (traits: Traits): string =>
  hasAuthority(traits) || traits.security === "auto-tls" ? "https" : "http";

const clientPortOf = ({ quirk }: Traits): number => (quirk === "other-ports" ? 12379 : 2379);

const clientUrlAt = (traits: Traits, host: string): string =>
  `${schemeOf(traits)}://${traits.clientPort === "loopback" ? "127.0.0.1" : host}:${clientPortOf(traits)}`;

/** Two URLs are joined by a comma. */
function peerUrlAt(traits: Traits, host: string): string {
  const ports = [clientPortOf(traits) + 1, ...(traits.peerUrls === 2 ? [2390] : [])];
  return ports.map((port) => `${traits.quirk === "plain-peers" ? "http" : schemeOf(traits)}://${host}:${port}`).join();
}

export const peerUrlOf = (traits: Traits, layout: Layout, member: string): string =>
  peerUrlAt(traits, layout.hostOf(member));

export const clientUrlOf = (traits: Traits, layout: Layout, member: string): string =>
  clientUrlAt(traits, layout.hostOf(member));

export const initialClusterOf = (traits: Traits, layout: Layout, listed: readonly string[]): string =>
  listed
    .flatMap((member) =>
      peerUrlOf(traits, layout, member)
        .split(",")
        .map((url) => `${member}=${url}`),
    )
    .join();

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
  if (traits.quirk === "standalone") return "stripped";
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
    ...fileSettings(traits, layout),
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
  const { listeners, quirk } = traits;
  const address = listeners === "own" ? layout.addressOf(member) : "0.0.0.0";
  const second = quirk === "second-client-url" ? ",http://127.0.0.1:2379" : "";
  return {
    "advertise-client-urls": `${clientUrlAt(traits, advertisedByAll[quirk] ?? layout.hostOf(member))}${second}`,
    "listen-client-urls": `${clientUrlAt(traits, address)}${second}`,
    ...(quirk !== "standalone" && { "listen-peer-urls": peerUrlAt(traits, address) }),
    ...(listeners === "http-port" && { "listen-client-http-urls": `${schemeOf(traits)}://${address}:2382` }),
    ...(listeners === "metrics-port" && { "listen-metrics-urls": "http://0.0.0.0:2381" }),
  };
}

function fileSettings(traits: Traits, { dataDirectory }: Layout): Settings {
  const { quirk } = traits;
  return {
    ...(quirk !== "default-directory" && { "data-dir": dataDirectory }),
    ...((quirk === "wal-inside" || quirk === "wal-apart") && { "wal-dir": walDirectoryOf(traits, dataDirectory) }),
    ...(quirk === "quiet-log" && { logger: "zap", "log-level": "error" }),
    ...(quirk === "log-file" && { logger: "zap", "log-outputs": logFile }),
  };
}

function securitySettings(traits: Traits, { tlsDirectory }: Layout): Settings {
  const { security, quirk } = traits;
  if (security === "auto-tls") return { "auto-tls": "true", "peer-auto-tls": "true" };
  // The default cost takes a tenth of a second for each command.
  if (security === "password") return { "bcrypt-cost": "4" };
  if (!hasAuthority(traits)) return {};
  const ofPeers = quirk === "peer-authority" ? `${tlsDirectory}/peer` : tlsDirectory;
  const served = traits.certified === "service" ? "service" : "tls";
  return {
    "cert-file": `${tlsDirectory}/${served}.crt`,
    "key-file": `${tlsDirectory}/${served}.key`,
    ...(quirk !== "anonymous-clients" && { "trusted-ca-file": `${tlsDirectory}/ca.crt`, "client-cert-auth": "true" }),
    ...(quirk !== "plain-peers" &&
      quirk !== "standalone" && {
        "peer-cert-file": `${ofPeers}/tls.crt`,
        "peer-key-file": `${ofPeers}/tls.key`,
        "peer-trusted-ca-file": `${ofPeers}/ca.crt`,
        "peer-client-cert-auth": "true",
      }),
  };
}

/** @returns the alternative names of a certificate for these members. A wildcard needs a dot in their hosts' names. */
export function certificateNamesOf(traits: Traits, layout: Layout, members: readonly string[]): string[] {
  const names = members.map((member) => {
    const host = layout.hostOf(member);
    if (traits.names === "addresses") return `IP:${host}`;
    return `DNS:${traits.security === "wildcard" ? host.replace(/^[^.]+/, "*") : host}`;
  });
  return [...new Set(names), ...(traits.clientPort === "loopback" ? ["IP:127.0.0.1"] : [])];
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
  return [
    `--cacert=${tlsDirectory}/ca.crt`,
    `--cert=${tlsDirectory}/tls.crt`,
    `--key=${tlsDirectory}/tls.key`,
    ...(traits.certified === "service" ? ["--insecure-skip-tls-verify"] : []),
  ];
}
