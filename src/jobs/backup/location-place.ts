/** On which machine a backup location lies. Names are compared as they are written, so an alias counts as elsewhere. */
import { stat, statfs } from "node:fs/promises";
import { hostname, networkInterfaces } from "node:os";
import { ifThere } from "../../base/files/if-there.js";
import { specBehind, type Connection } from "../../cluster-file/connection.js";
import type { VaultSpec } from "../../cluster-file/vault-url.js";
import type { LocationPlace } from "../../engine/diagnosis/advice/backup-storage.js";

/** As in statfs(2): NFS, SMB, CIFS, SMB2, Ceph, 9P and FUSE. */
const networkFileSystems = new Set([0x6969, 0x517b, 0xff534d42, 0xfe534d42, 0xc36400, 0x1021997, 0x65735546]);

/** Stands for this machine among the names of a member's host. */
const local = "";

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
