/** One member, with every default filled in. */
import { basename, join } from "node:path";
import { tidy, type HostSpec, type MemberSpec, type PathsSpec } from "../spec.ts";
import type { ClusterFile } from "../shape/schema.ts";
import { operatorPath, type FileContext } from "../file-context.ts";
import { kubeadmPaths } from "../kubeadm.ts";
import { canonical, resolveEndpoint } from "./endpoint.ts";
import type { MemberEntry } from "./entries.ts";
import { stateRoot } from "../state-root.ts";

/** Client ports of a local cluster's members; the peer port is the next one. */
export const localPorts = [2379, 22379, 32379, 42379, 52379, 62379, 12379] as const;

/**
 * Index in localPorts for each member. When all names end in different numbers, the number decides, so that the others
 * keep their ports when a member is removed. Otherwise the order in the file decides.
 */
export function localSlots(names: readonly string[]): number[] {
  const numbers = names.map((name) => Number(/(?<=\D)\d{1,2}$/.exec(name)?.[0] ?? "NaN") % localPorts.length);
  const distinct = new Set(numbers).size === names.length && numbers.every(Number.isInteger);
  return distinct ? numbers : names.map((_, index) => index);
}

/** @param slot index in localPorts, for a member of a local cluster */
export function resolveMember(
  file: ClusterFile,
  entry: MemberEntry,
  slot: number,
  stateDir: string,
  context: FileContext,
): MemberSpec {
  const local = file.hosts === "local";
  const address = canonical(entry.address ?? (local ? "127.0.0.1" : ""));
  const scheme = file.tls === "off" ? "http" : "https";
  const metrics = (entry.metrics ?? file.metrics ?? []).map((url) => url.replace(/\/$/, ""));
  const client = local ? (localPorts[slot] ?? 2379) : 2379;
  const paths = pathsOf(file, entry, stateDir, context);
  return {
    name: entry.name,
    address,
    ...(entry.zone !== undefined && { zone: entry.zone }),
    client: resolveEndpoint(entry.client, { scheme, address, port: client, kind: "client" }),
    peer: resolveEndpoint(entry.peer, { scheme, address, port: client + 1, kind: "peer" }),
    ...(metrics.length > 0 && { metrics }),
    host: local ? { kind: "local" } : resolveSsh({ ...file.ssh, ...entry.ssh }, address, context),
    unit: local || file.hosts === "kubeadm" ? "etcd" : basename(paths.unit, ".service"),
    paths,
  };
}

export function resolveSsh(written: NonNullable<MemberEntry["ssh"]>, address: string, context: FileContext): HostSpec {
  const { host = address, user, port, identity, jump } = written;
  return {
    kind: "ssh",
    host,
    user,
    port: port === undefined ? undefined : Number(port),
    identity: identity === undefined ? undefined : operatorPath(context, identity),
    jump,
    ports: written.ports ?? (jump === undefined ? "direct" : "tunnel"),
    become: written.become ?? ((user ?? context.user) === "root" ? "none" : "sudo"),
    ...(written.machine !== undefined && { machine: written.machine }),
    ...(written.use === "off" && { isOff: true }),
  };
}

/** By default, a local member has one folder in the operator's records; all members share the binaries. */
function pathsOf(file: ClusterFile, entry: MemberEntry, stateDir: string, context: FileContext): PathsSpec {
  const own = join(stateDir, "members", entry.name);
  const isLocal = file.hosts === "local";
  const resolved = isLocal ? (path: string) => operatorPath(context, path) : tidy;
  const written = { ...file.paths, ...entry.paths };
  const at = (name: "data" | "certificates" | "binaries" | "unit" | "state", local: string, remote: string): string =>
    written[name] === undefined ? (isLocal ? local : remote) : resolved(written[name]);
  const usual =
    file.hosts === "kubeadm"
      ? { unit: kubeadmPaths.manifest, certificates: kubeadmPaths.certificates }
      : { unit: `/etc/systemd/system/${file.service?.unit ?? "etcd"}.service`, certificates: "/etc/etcd/ssl" };
  return {
    data: at("data", join(own, "data"), "/var/lib/etcd"),
    ...logPaths(written, resolved),
    certificates: at("certificates", join(own, "certificates"), usual.certificates),
    binaries: at("binaries", join(stateDir, "bin"), "/opt/etcd"),
    unit: at("unit", join(own, "run"), usual.unit),
    state: at("state", join(own, "state"), `${stateRoot}/${file.name}`),
    ...(written.links !== undefined && { links: written.links }),
    ...(written["ca-copy"] !== undefined && { caCopy: written["ca-copy"] }),
  };
}

/**
 * etcd creates --wal-dir by renaming a folder beside it, so it must be able to write to the parent folder. `wal` is
 * such a parent folder, for etcd only. `wal-dir` is for clusters that already have another layout.
 */
function logPaths(
  { wal, "wal-dir": walDir }: NonNullable<MemberEntry["paths"]>,
  resolved: (path: string) => string,
): Pick<PathsSpec, "wal" | "walDir"> {
  if (walDir !== undefined) return { wal: resolved(walDir), walDir: resolved(walDir) };
  return wal === undefined
    ? { wal: undefined, walDir: undefined }
    : { wal: resolved(wal), walDir: join(resolved(wal), "wal") };
}
