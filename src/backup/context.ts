/** Collects what a restore needs besides the database. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Spec } from "../cluster-file/spec.js";
import { QuorateError } from "../errors/errors.js";
import { ifEtcdFails, type Member } from "../etcd/cluster.js";
import { ifThere } from "../files/if-there.js";
import type { Authority } from "../pki/authority.js";
import { pkiFolder } from "../pki/files.js";
import type { BackupContext } from "./manifest.js";
import type { Source } from "./source.js";

/** Milliseconds for each request. */
const deadline = 30_000;

/** @throws EtcdError */
export async function contextOf(
  spec: Spec,
  authority: Authority,
  member: Member,
  all: readonly Source[],
): Promise<BackupContext> {
  const [clusterFile, listed, auth, leases, certificates] = await Promise.all([
    readFile(spec.file, "utf8"),
    member.memberList(deadline),
    authOf(member).catch(ifEtcdFails(undefined)),
    leasesOf(member),
    certificatesOf(spec, authority),
  ]);
  const versionOf = (id: string) => all.find(({ status }) => status.memberId === id)?.status.version;
  const members = listed.members.map((one) => ({ ...one, version: versionOf(one.id) }));
  return { clusterFile, members, auth, leases, certificates };
}

/** A cluster may have many thousands of leases, so only some requests are open at a time. */
async function forEach<T, R>(items: readonly T[], ask: (item: T) => Promise<R>): Promise<R[]> {
  const answers: R[] = [];
  for (let at = 0; at < items.length; at += 32) answers.push(...(await Promise.all(items.slice(at, at + 32).map(ask))));
  return answers;
}

async function authOf({ auth }: Member): Promise<BackupContext["auth"]> {
  const [enabled, users, roles] = await Promise.all([
    auth.isEnabled(deadline),
    auth.users(deadline),
    auth.roles(deadline),
  ]);
  return {
    enabled,
    users: await forEach(users, async (name) => ({ name, roles: await auth.rolesOf(name, deadline) })),
    roles: await forEach(roles, async (name) => ({ name, grants: await auth.grants(name, deadline) })),
  };
}

async function leasesOf(member: Member): Promise<BackupContext["leases"]> {
  const { lease } = await member.keys();
  const all = await forEach((await lease.leases({ deadline })).leases, ({ ID }) =>
    lease.timeToLive(ID, {}, { deadline }),
  );
  return all
    .filter(({ grantedTTL }) => grantedTTL > 0n)
    .map(({ ID, grantedTTL, TTL }) => ({
      id: `${ID}`,
      grantedSeconds: Number(grantedTTL),
      remainingSeconds: Number(TTL),
    }));
}

async function certificatesOf({ members, tls }: Spec, authority: Authority): Promise<Record<string, string>> {
  if (tls === undefined) return {};
  const found: Record<string, string> = {};
  // A supplied file may have a key beside its certificate.
  const add = (name: string, pem = ""): void =>
    void (found[name] = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n?/g)?.join("") ?? "");
  add("ca.pem", await authority.trusted());
  for (const { name } of members)
    for (const file of (await authority.stored(name))?.files ?? [])
      if (/^(server|peer)\.pem$/.test(file.name))
        add(`${name}/${file.name}`, Buffer.from(await file.bytes()).toString());
  return found;
}

/**
 * The files at the top of `pki`, in base64: CAs, their keys, and what they have issued and revoked. A supplied CA is
 * added as `supplied-ca.pem` and `supplied-ca-key.pem`. A key with a passphrase keeps it.
 * @throws QuorateError E_BACKUP_KEY when this machine has no key of the CA
 */
export async function caKeysOf(spec: Spec): Promise<Record<string, string>> {
  const entries = (await ifThere(readdir(pkiFolder(spec), { withFileTypes: true }))) ?? [];
  const names = entries.filter((entry) => entry.isFile() && /^\w[\w.-]*$/.test(entry.name)).map(({ name }) => name);
  const paths = new Map(names.map((name) => [name, join(pkiFolder(spec), name)]));
  const ca = spec.tls?.ca;
  if (ca?.kind === "given" && ca.key !== undefined)
    paths.set("supplied-ca.pem", ca.cert).set("supplied-ca-key.pem", ca.key);
  if (![...paths.keys()].some((name) => /ca(-\d+)?-key\.pem$/.test(name)))
    throw new QuorateError("E_BACKUP_KEY", "the backup is to contain the CA's key, which this machine does not have", {
      next: "take the backup where the key is, or remove `ca-key` from the cluster file",
    });
  return Object.fromEntries(
    await forEach([...paths], async ([name, path]) => [name, await readFile(path, "base64")] as const),
  );
}
