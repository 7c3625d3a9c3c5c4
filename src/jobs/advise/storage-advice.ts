/** What `advise` says about the places and the content of backups, and about the copies in the records. */
import { stat, statfs } from "node:fs/promises";
import { hostname, networkInterfaces } from "node:os";
import { prefixEnd } from "../../adapters/etcd/keys/bytes.ts";
import { snapshotsFolder, unencryptedIn } from "../../adapters/records/saved-snapshots.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { within } from "../../base/time/within.ts";
import { classicAmongPostQuantum, isEncrypting } from "../../cluster-file/backup-spec.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { VaultSpec } from "../../cluster-file/vault-url.ts";
import { asFailure } from "../../data/backup/failure.ts";
import type { BackupRow } from "../../data/backup/rows.ts";
import { storedFormOf } from "../../data/kubernetes/decode/stored-form.ts";
import { defaultRoot } from "../../data/kubernetes/object-key.ts";
import { inWords, type Advice } from "../../engine/diagnosis/advice/advice.ts";
import { adviseOnStorage, type LocationPlace } from "../../engine/diagnosis/advice/backup-storage.ts";
import { platformOfCluster, siteOfCluster } from "../../platforms/of-cluster.ts";
import type { ConnectedWorld } from "../../world/world.ts";
import { backupState } from "../backup/backup-state.ts";

type Needed = Pick<ConnectedWorld, "backups" | "clock" | "cluster" | "recordsFolder">;

interface Stored {
  readonly places: readonly LocationPlace[];
  readonly latest: BackupRow | undefined;
}

/** Locations and members that do not answer have advice of their own. */
const timeoutMs = 10_000;
const readTimeoutMs = 3_000;
/** Older Secrets keep the form in which they were written, so one is too few. Each may have 1 MiB. */
const sampledSecrets = 50n;
const unknown: Stored = { places: [], latest: undefined };

export async function storageAdvice(connection: Connection, world: Needed): Promise<Advice[]> {
  const { backup } = connection;
  const spec = specBehind(connection);
  const { places, latest } = await within(
    timeoutMs,
    readStored(connection, world).catch(() => unknown),
    unknown,
  );
  const lacksKeys = latest !== undefined && latest.hasControlPlane !== true;
  const records =
    backup !== undefined && isEncrypting(backup) ? await world.recordsFolder().catch(asFailure) : undefined;
  const drafts = adviseOnStorage({
    places,
    classicRecipients: classicAmongPostQuantum(backup?.recipients ?? []),
    isLocal: spec?.members.every(({ host }) => host.kind === "local") === true,
    lackedProvider: lacksKeys ? await providerOfSecrets(connection, world) : undefined,
    hasControlPlane: spec !== undefined && platformOfCluster(spec).hasControlPlane === true,
    unencrypted: typeof records === "string" ? await unencryptedIn(snapshotsFolder(records)) : [],
  });
  return drafts.map((draft) => inWords(draft, siteOfCluster(connection)));
}

async function readStored(connection: Connection, world: Needed): Promise<Stored> {
  const { latest } = await backupState(world, { recent: true });
  if (latest === undefined) return unknown;
  const { to } = (await world.backups()).settings;
  return { latest, places: await Promise.all(to.map((location) => placeOfLocation(location, connection))) };
}

/** @returns undefined also when no member lets these keys be read */
async function providerOfSecrets({ members }: Connection, { cluster }: Needed): Promise<string | undefined> {
  const prefix = `${defaultRoot}secrets/`;
  const options = { rangeEnd: prefixEnd(prefix), limit: sampledSecrets, serializable: true };
  const reads = members.map(async ({ client }) => {
    const { kv } = await cluster.member(client.url).keys();
    return (await kv.range(prefix, options, { deadline: readTimeoutMs })).kvs;
  });
  const secrets = await Promise.any(reads).catch(() => []);
  return secrets.map(({ value }) => storedFormOf(value)).find((stored) => stored.form === "encrypted")?.provider;
}

/** As in statfs(2): NFS, SMB, CIFS, SMB2, Ceph, 9P and FUSE. */
const networkFileSystems = new Set([0x6969, 0x517b, 0xff534d42, 0xfe534d42, 0xc36400, 0x1021997, 0x65735546]);

/** Stands for this machine among the names of a member's host. */
const local = "";

/** On which machine a backup location lies. Names are compared as they are written, so an alias counts as elsewhere. */
export async function placeOfLocation(location: VaultSpec, connection: Connection): Promise<LocationPlace> {
  if (location.kind === "s3") return { on: "elsewhere" };
  const member = memberOn(location.kind === "ssh" ? [location.host] : namesOfMachine(), connection);
  if (location.kind === "ssh") return member === undefined ? { on: "elsewhere" } : { on: "member", member };
  const [found, fileSystem] = await Promise.all([ifThere(stat(location.path)), ifThere(statfs(location.path))]);
  if (found === undefined || networkFileSystems.has(fileSystem?.type ?? 0)) return { on: "elsewhere" };
  return member === undefined ? { on: "this machine", device: found.dev } : { on: "member", member };
}

/** A loopback address may be the end of a tunnel, and so says nothing. */
function namesOfMachine(): string[] {
  const addresses = Object.values(networkInterfaces()).flatMap((ofOne) => ofOne ?? []);
  return [local, hostname(), ...addresses.filter(({ internal }) => !internal).map(({ address }) => address)];
}

function memberOn(names: readonly string[], connection: Connection): string | undefined {
  const hosts = new Map(specBehind(connection)?.members.map(({ name, host }) => [name, host]));
  return connection.members.find(({ name, client }) => {
    const host = hosts.get(name);
    const place = connection.workload?.members.find((one) => one.name === name)?.place;
    const ofEngine = place?.kind === "engine" ? [place.engine.ssh?.host ?? local] : [];
    const ofHost = host === undefined ? [] : [host.kind === "ssh" ? host.host : local];
    const here = name === connection.here ? [local] : [];
    const address = new URL(client.url).hostname.replaceAll(/[[\]]/g, "");
    return [address, ...ofHost, ...ofEngine, ...here].some((one) => names.includes(one));
  })?.name;
}
