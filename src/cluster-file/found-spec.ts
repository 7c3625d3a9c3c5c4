/** The spec of members that were found, for the plans that repair them. */
import { posix } from "node:path";
import { addressIn } from "./any-address.ts";
import type { Connection } from "./connection.ts";
import type { MemberAddresses } from "./machines.ts";
import { resolveConsumers, usualRelease } from "./resolve/resolve.ts";
import type { Endpoint, HostSpec, MemberSpec, ServiceSpec, Spec } from "./spec.ts";

export interface FoundParts {
  /** Those that have a place. */
  readonly members: readonly MemberSpec[];
  readonly service: ServiceSpec;
  /** The flags of any of them, without dashes. */
  readonly settings: Readonly<Record<string, string>> | undefined;
  /** The directory of the operator's records. */
  readonly records: string;
}

export function specOfFound(connection: Connection, { service, settings, records, ...parts }: FoundParts): Spec {
  const members = parts.members.map((member) => withEveryPeerUrl(member, connection));
  const others = (connection.others ?? []).map((other) => foundMember(other, nowhere));
  return {
    ...connection,
    token: settings?.["initial-cluster-token"] ?? "etcd-cluster",
    file: connection.file ?? "",
    stateDir: records,
    etcd: { version: undefined, settings: {}, accept: [] },
    members: others.length === 0 ? members : [...members, ...others].toSorted(byName),
    former: [],
    // The certificates are the owner's, so no plan judges or changes them.
    tls: undefined,
    service,
    release: connection.release ?? usualRelease,
    consumers: resolveConsumers(undefined),
  };
}

/** The member list decides. The settings have the URLs of a member that a repair has removed from it. */
function withEveryPeerUrl(member: MemberSpec, { memberList, machines, workload }: Connection): MemberSpec {
  const isMember = ({ name }: { readonly name: string }): boolean => name === member.name;
  const { settings } = machines?.members.find(isMember)?.place.definition ?? workload?.members.find(isMember) ?? {};
  const written = settings?.["initial-advertise-peer-urls"]?.split(",").map((url) => url.trim()) ?? [];
  const listed = memberList?.members.map(({ peerUrls }) => peerUrls) ?? [];
  const urls = [...listed, written].find((some) => some.includes(member.peer.url)) ?? [];
  return urls.length > 1 ? { ...member, peerUrls: urls.toSorted() } : member;
}

const byName = (a: MemberSpec, b: MemberSpec): number => a.name.localeCompare(b.name, "en", { numeric: true });

export interface FoundPaths {
  readonly data: string;
  readonly walDir: string | undefined;
  readonly state: string;
  readonly unit?: string | undefined;
  /** The mount point of a container's volume with the data. */
  readonly volume?: string | undefined;
  /** Only a static pod's, which a repair moves. No step can name another definition of the owner. */
  readonly manifest?: string | undefined;
}

/** No script ever gets these. */
const nowhere: FoundPaths = { data: "/nonexistent/data", walDir: undefined, state: "/nonexistent/state" };

/** A placeholder, since every member has a host. `placeOf` says where the member is. */
const noHost: HostSpec = {
  kind: "ssh",
  host: "",
  user: undefined,
  port: undefined,
  identity: undefined,
  jump: undefined,
  become: "none",
  ports: "direct",
};

/** On a machine, a directory above the data is taken for the member's only if its name says so. */
function directoriesUpFrom(directory: string, volume: string | undefined): string[] {
  const parent = posix.dirname(directory);
  const isOwn = volume === undefined ? posix.basename(parent).includes("etcd") : directory !== volume && parent !== "/";
  return [directory, ...(isOwn ? directoriesUpFrom(parent, volume) : [])];
}

export function foundMember({ name, clientUrl, peerUrl }: MemberAddresses, paths: FoundPaths): MemberSpec {
  const { data, walDir, state, unit = "etcd", manifest, volume } = paths;
  const peer = endpointAt(peerUrl);
  return {
    name,
    address: peer.address,
    client: endpointAt(clientUrl),
    peer,
    host: noHost,
    unit,
    paths: {
      data,
      dataEntries: ["member"],
      noteDirectories: [posix.join(data, "member"), ...directoriesUpFrom(data, volume)],
      wal: walDir,
      walDir,
      certificates: posix.join(state, "certificates"),
      binaries: posix.join(state, "bin"),
      unit: manifest ?? posix.join(state, "etcd.yaml"),
      state,
    },
  };
}

function endpointAt(url: string): Endpoint {
  const { host, port } = addressIn(url);
  return { address: host, port, url, listen: [] };
}
