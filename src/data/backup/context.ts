/** Collects what a restore needs besides the database. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Spec } from "../../cluster-file/spec.ts";
import { needsRecordedClient, specBehind, type Connection } from "../../cluster-file/connection.ts";
import { withoutPingUrl } from "../../cluster-file/text/secret-ping.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { leasesIn } from "../../adapters/etcd/database/leases.ts";
import type { Pages } from "../../adapters/etcd/database/pages.ts";
import { authIn } from "../../adapters/etcd/database/stored-auth.ts";
import { bucketsOf } from "../../adapters/etcd/database/stored-members.ts";
import { ifThere } from "../../base/files/if-there.ts";
import type { Authority } from "../../adapters/pki/authority.ts";
import { pkiFolder } from "../../adapters/pki/files.ts";
import type { BackupContext } from "./manifest.ts";
import type { Source } from "./source.ts";

type CertificateReader = Pick<Authority, "trusted"> & Partial<Pick<Authority, "stored">>;

export interface ContextRequest {
  readonly connection: Connection;
  /** The text to store in place of this machine's cluster file. */
  readonly clusterFile?: string | undefined;
  readonly authority: CertificateReader;
  readonly source: Source;
  /** The members whose versions are known. */
  readonly answering: readonly Source[];
  /** Of the snapshot. Users, roles and leases are read from them, since etcd would need a request for each one. */
  readonly pages: Pages;
  /** The source may have no leader to ask. */
  readonly isStale: boolean;
}

/** Milliseconds for each request. */
const deadline = 30_000;
/** Of more leases than this, none is asked for its remaining time. */
const mostTimedLeases = 64;

/** @throws EtcdError */
export async function collectContext(request: ContextRequest): Promise<BackupContext> {
  const { connection, authority, source, answering, pages } = request;
  const spec = specBehind(connection);
  const versionOf = (id: string): string | undefined =>
    answering.find(({ status }) => status.memberId === id)?.status.version;
  const granted = ifKept(() => leasesIn(bucketsOf(pages)));
  return {
    clusterFile: spec === undefined ? "" : withoutPingUrl(request.clusterFile ?? (await readFile(spec.file, "utf8"))),
    members: source.listed.map((one) => ({ ...one, version: versionOf(one.id) })),
    auth: ifKept(() => authIn(bucketsOf(pages))),
    leases: await describeLeases(granted ?? new Map(), request),
    ...(granted === undefined && { leasesOmitted: true }),
    certificates: await readCertificates(connection, authority),
  };
}

/** @returns undefined for a bucket that is too large to be kept from the stream */
function ifKept<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

async function describeLeases(
  granted: ReadonlyMap<bigint, bigint>,
  { source, isStale }: ContextRequest,
): Promise<BackupContext["leases"]> {
  const { lease } = await source.member.keys();
  const timed = isStale || granted.size > mostTimedLeases ? [] : [...granted.keys()];
  const answers = await Promise.all(timed.map((id) => lease.timeToLive(id, {}, { deadline })));
  return [...granted].map(([id, seconds], index) => ({
    id: `${id}`,
    grantedSeconds: Number(seconds),
    remainingSeconds: Math.max(0, Number(answers[index]?.TTL ?? seconds)),
  }));
}

async function readCertificates(connection: Connection, authority: CertificateReader): Promise<Record<string, string>> {
  if (!needsRecordedClient(connection) && connection.login?.ca === undefined) return {};
  const found: Record<string, string> = {};
  // A supplied file may have a key beside its certificate.
  const add = (name: string, pem = ""): void =>
    void (found[name] = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n?/g)?.join("") ?? "");
  add("ca.pem", await authority.trusted());
  for (const { name } of connection.members)
    for (const file of (await authority.stored?.(name))?.files ?? [])
      if (/^(server|peer)\.pem$/.test(file.name))
        add(`${name}/${file.name}`, Buffer.from(await file.bytes()).toString());
  return found;
}

/**
 * The files at the top of `pki`, in base64: CAs, their keys, and what they have issued and revoked. A supplied CA is
 * added as `supplied-ca.pem` and `supplied-ca-key.pem`. A key with a passphrase keeps it.
 * @throws QuorateError E_BACKUP_KEY when this machine has no key of the CA
 */
export async function collectCaKeys(connection: Connection): Promise<Record<string, string>> {
  const spec = specBehind(connection);
  const paths = spec === undefined ? new Map<string, string>() : await listCaFiles(spec);
  if (![...paths.keys()].some((name) => /ca(-\d+)?-key\.pem$/.test(name)))
    throw new QuorateError("E_BACKUP_KEY", "the backup is to contain the CA's key, which this machine does not have", {
      next: "take the backup where the key is, or remove `ca-key` from the cluster file",
    });
  return Object.fromEntries(
    await Promise.all([...paths].map(async ([name, path]) => [name, await readFile(path, "base64")] as const)),
  );
}

async function listCaFiles(spec: Spec): Promise<Map<string, string>> {
  const entries = (await ifThere(readdir(pkiFolder(spec), { withFileTypes: true }))) ?? [];
  const names = entries.filter((entry) => entry.isFile() && /^\w[\w.-]*$/.test(entry.name)).map(({ name }) => name);
  const paths = new Map(names.map((name) => [name, join(pkiFolder(spec), name)]));
  const ca = spec.tls?.ca;
  if (ca?.kind === "given" && ca.key !== undefined)
    paths.set("supplied-ca.pem", ca.cert).set("supplied-ca-key.pem", ca.key);
  const peerCa = spec.tls?.peerCa;
  if (peerCa !== undefined) paths.set("supplied-peer-ca.pem", peerCa.cert).set("supplied-peer-ca-key.pem", peerCa.key);
  return paths;
}
