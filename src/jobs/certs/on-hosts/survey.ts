/** Reads which certificates the member and the clients of a host use. No key is read, and nothing is changed. */
import { posix } from "node:path";
import type { Host, PemFile } from "../../../adapters/host/host.ts";
import { crlIn } from "../../../adapters/pki/read-crl.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Port } from "../../../base/tls/side.ts";
import { dataFolderOf, valueOf } from "../../connect/discovery/discovered-member.ts";
import type { Target } from "../../connect/discovery/target.ts";
import { findMember, type FoundMember } from "../../connect/discovery/find-member.ts";
import { kubeadmCertificates } from "../../connect/discovery/pods.ts";
import { observeBare } from "../../connect/discovery/read-host.ts";
import { findClients, type FoundClient } from "./clients.ts";
import type { LeafUse } from "./report.ts";
import { makesOwnCertificate } from "../../../engine/observe/settings/credentials.ts";
import { boundUrls } from "../../../engine/observe/settings/urls.ts";
import { tlsSettingsOf } from "../../connect/discovery/member-certificates.ts";

export interface HostSurvey {
  readonly name: string;
  readonly found: FoundMember | undefined;
  /** Its member is a static pod that is down, and kubelet will start it again. */
  readonly awaitsKubelet?: boolean;
  readonly clients: readonly FoundClient[];
  readonly leaves: readonly { readonly use: LeafUse; readonly path: string }[];
  /** Where its member keeps the certificates that it makes itself, with --auto-tls. */
  readonly selfMade?: HostSurvey["leaves"];
  /** The paths of the CAs that its member trusts. */
  readonly trusted: Readonly<Record<Port, string | undefined>>;
  /** The paths of the leaves' private keys. */
  readonly keys: readonly string[];
  /** Without serials, it could not be read. */
  readonly crls: readonly { readonly path: string; readonly serials: readonly string[] | undefined }[];
  readonly files: readonly PemFile[];
}

const flagPrefixes: readonly (readonly [LeafUse, string])[] = [
  ["server", ""],
  ["peer", "peer-"],
  ["client", "client-"],
  ["peer-client", "peer-client-"],
];

/** It reads every form of a CRL. A revocation counts here even if the members cannot read it. */
const lenientVersion = "3.4.0";

/**
 * @param more further files to read, by their absolute paths
 * @throws QuorateError E_ADOPT_SEVERAL, E_ADOPT_KEEPER, E_NOT_ROOT, or the error of the host
 */
export async function surveyHost(
  host: Host,
  target: Target,
  unit: string | undefined,
  more: readonly string[] = [],
): Promise<HostSurvey> {
  const found = await findMember(host, target, unit).catch(ifNoMember);
  const clients = await findClients(host);
  function pathsIn(flag: string): string[] {
    const value = found && valueOf(found.member.flags, flag);
    return value ? [posix.resolve(found?.member.workingDirectory ?? "/", value)] : [];
  }
  const ofClients = (file: "key" | "ca"): string[] => clients.flatMap((client) => client[file] ?? []);
  const leaves = [
    ...flagPrefixes.flatMap(([use, prefix]) => pathsIn(`${prefix}cert-file`).map((path) => ({ use, path }))),
    ...clients.flatMap(({ use, cert }) => (cert === undefined ? [] : [{ use, path: cert }])),
  ];
  const keys = [...flagPrefixes.flatMap(([, prefix]) => pathsIn(`${prefix}key-file`)), ...ofClients("key")];
  const trusted = { client: pathsIn("trusted-ca-file")[0], peer: pathsIn("peer-trusted-ca-file")[0] };
  const selfMade = found === undefined ? [] : selfMadePaths(found);
  const ofKubeadm = found && kubeadmCertificates(found.member);
  const named = [
    ...[...leaves, ...selfMade].map(({ path }) => path),
    trusted.client,
    trusted.peer,
    ...ofClients("ca"),
    ...keys,
    // kubeadm keeps the API servers' certificates one directory above etcd's.
    ofKubeadm && posix.join(ofKubeadm, "../apiserver-etcd-client.crt"),
    ...more,
  ];
  const paths = [...new Set(named)].filter((path) => path !== undefined);
  let files: readonly PemFile[] = [];
  await host.act([{ do: "read-pem-files", paths, answer: (read) => (files = read) }]);
  const crlPaths = [...new Set(["client-crl-file", "peer-crl-file"].flatMap(pathsIn))];
  const crls = await Promise.all(crlPaths.map(async (path) => ({ path, serials: await readSerials(host, path) })));
  const healthcheck = ofKubeadm && posix.join(ofKubeadm, "healthcheck-client.crt");
  const forEtcdctl = files.flatMap(({ path }) => (path === healthcheck ? [{ use: "healthcheck" as const, path }] : []));
  const awaitsKubelet = found !== undefined && (await isLeftToKubelet(host, found));
  const certificates = { leaves: [...leaves, ...forEtcdctl], selfMade, trusted, keys, crls, files };
  return { name: host.name, found, awaitsKubelet, clients, ...certificates };
}

/** A member is also found by a manifest that was moved out of kubelet's directory, to stop it. */
async function isLeftToKubelet(host: Host, { member: { supervisor, process } }: FoundMember): Promise<boolean> {
  if (supervisor.kind !== "static-pod" || process !== undefined) return false;
  const { stats, processes = [] } = await observeBare(
    host,
    { unit: "kubelet" },
    { program: "kubelet", stats: [supervisor.path] },
  );
  return processes.length > 0 && stats[supervisor.path] !== undefined;
}

function selfMadePaths({ member }: FoundMember): HostSurvey["leaves"] {
  const data = dataFolderOf(member.flags);
  return (["client", "peer"] as const).flatMap((port) => {
    const hasTls = boundUrls(member.flags, port).some(({ scheme }) => scheme === "https");
    if (data === undefined || !hasTls || !makesOwnCertificate(tlsSettingsOf(member), port)) return [];
    return { use: port === "peer" ? "peer" : "server", path: posix.join(data, "fixtures", port, "cert.pem") };
  });
}

function ifNoMember(error: unknown): undefined {
  if (error instanceof QuorateError && error.code === "E_ADOPT_NONE") return undefined;
  throw error;
}

/** @returns no bytes when the file is not there */
export async function readBytesOn(host: Host, path: string): Promise<Buffer> {
  let content = Buffer.alloc(0);
  await host.act([{ do: "read-bytes", path, answer: (bytes) => (content = Buffer.from(bytes ?? [])) }]);
  return content;
}

async function readSerials(host: Host, path: string): Promise<readonly string[] | undefined> {
  const crl = await crlIn(await readBytesOn(host, path), path, lenientVersion);
  return crl !== undefined && "serials" in crl ? crl.serials : undefined;
}
