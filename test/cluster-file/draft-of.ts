/** Converts a spec to a cluster file, to check that reading and writing lose nothing. */
import type { AuthSpec } from "../../src/cluster-file/auth-spec.ts";
import type { Draft, DraftMember, DraftTls } from "../../src/cluster-file/draft.ts";
import { formatDays } from "../../src/cluster-file/quantities.ts";
import type { Endpoint, HostSpec, MemberSpec, PathsSpec, Spec, TlsSpec } from "../../src/cluster-file/spec.ts";
import { revealed } from "../../src/engine/observe/secret-variables.ts";

/** The cluster file with every value of the spec, defaults included. Reading it returns the same spec. */
export function draftOf(spec: Spec): Draft {
  const local = spec.service.kind === "process";
  const count = spec.members.length;
  return {
    name: spec.name,
    etcd: {
      ...defined({ version: spec.etcd.version }),
      token: spec.token,
      settings: { ...spec.etcd.settings },
      ...(spec.etcd.accept.length > 0 && { accept: [...spec.etcd.accept] }),
    },
    hosts: local ? "local" : "ssh",
    members: spec.members.map(memberOf),
    ...(count % 2 === 0 ? { "allow-even": "true" } : {}),
    ...(count === 1 ? { "allow-single": "true" } : {}),
    tls: spec.tls === undefined ? "off" : tlsOf(spec.tls),
    ...(spec.auth !== undefined && { auth: authOf(spec.auth) }),
    service: serviceOf(spec),
    release: {
      sources: [...spec.release.sources],
      mirror: spec.release.mirror,
      suites: [...spec.release.suites],
      ...defined({ from: spec.release.given }),
    },
    consumers: {
      ...(spec.consumers.isPrefixNamed === true && { "flannel-prefix": spec.consumers.flannelPrefix }),
      ...(spec.consumers.isClusterCidrNamed === true && { "cluster-cidr": spec.consumers.clusterCidr }),
      "service-cidr": spec.consumers.serviceCidr,
    },
    state: spec.stateDir,
  };
}

function memberOf({ name, address, client, peer, metrics = [], host, paths }: MemberSpec): DraftMember {
  const endpoints = { client: endpointOf(client), peer: endpointOf(peer), metrics: [...metrics] };
  return { name, address, ...endpoints, ...sshOf(host), paths: pathsOf(paths) };
}

const endpointOf = ({ address, port, listen }: Endpoint): NonNullable<DraftMember["client"]> => ({
  address,
  port: String(port),
  listen: [...listen],
});

function sshOf(host: HostSpec): Pick<DraftMember, "ssh"> {
  if (host.kind === "local") return {};
  const { host: name, user, port, identity, jump, become, ports } = host;
  return {
    ssh: {
      host: name,
      become,
      ...(ports !== (jump === undefined ? "direct" : "tunnel") && { ports }),
      ...defined({ user, identity, jump, port: port === undefined ? undefined : String(port) }),
    },
  };
}

const pathsOf = ({ wal, walDir, ...rest }: PathsSpec): NonNullable<DraftMember["paths"]> => ({
  ...rest,
  ...defined(wal === walDir ? { "wal-dir": walDir } : { wal }),
});

function serviceOf({ service }: Spec): NonNullable<Draft["service"]> {
  const memory = service.memoryMax === undefined ? {} : { "memory-max": String(service.memoryMax) };
  const variables = Object.entries(service.environment ?? {}).map(([name, value]) => [name, revealed(value)] as const);
  const environment = service.environment === undefined ? {} : { environment: Object.fromEntries(variables) };
  const shared = { "open-files": String(service.openFiles), ...memory, ...environment };
  return service.kind === "process" ? shared : { user: service.user, group: service.group, ...shared };
}

function authOf({ enabled, exclusive, roles, users }: AuthSpec): NonNullable<Draft["auth"]> {
  const { root: _everything, ...own } = roles;
  return {
    enabled: String(enabled),
    exclusive: String(exclusive),
    roles: Object.fromEntries(Object.entries(own).map(([name, grants]) => [name, [...grants]])),
    users: Object.fromEntries(
      Object.entries(users).map(([name, user]) => [name, { roles: [...user.roles], ...credentialsOf(user) }]),
    ),
  };
}

function credentialsOf({
  password,
}: AuthSpec["users"][string]): NonNullable<NonNullable<Draft["auth"]>["users"]>[string] {
  if (password === undefined) return { certificate: "true" };
  if (password.kind === "prompt" || password.kind === "generated") return { password: password.kind };
  return { password: password.kind === "env" ? { env: password.name } : { file: password.path } };
}

function tlsOf(tls: TlsSpec): DraftTls {
  const ca = tls.ca.kind === "given" ? { ca: { cert: tls.ca.cert, ...defined({ key: tls.ca.key }) } } : {};
  return {
    ...(tls.hasExplicitAlgorithm === true && { algorithm: tls.algorithm }),
    subject: { ...tls.subject },
    sans: [...tls.sans],
    validity: { ca: formatDays(tls.caDays), leaf: formatDays(tls.leafDays) },
    "renew-at": String(tls.renewAt),
    ...ca,
    ...(tls.supplied === undefined
      ? {}
      : { certificates: Object.fromEntries(Object.entries(tls.supplied).map(([name, pair]) => [name, { ...pair }])) }),
    ...(tls.suppliedClient === undefined ? {} : { client: { ...tls.suppliedClient } }),
    keys: tls.keysOn,
    ...(tls.anyPeer === true ? { peers: "any" } : {}),
    ...(tls.anyClient === true ? { clients: "any" } : {}),
    ...(tls.peerName === undefined ? {} : { "peer-name": tls.peerName }),
    ...(tls.revocation === undefined ? {} : { revocation: String(tls.revocation) }),
  };
}

/** Without the keys that are undefined. */
function defined<T extends Record<string, string | undefined>>(values: T): { [K in keyof T]?: string } {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as {
    [K in keyof T]?: string;
  };
}
