/** Who owns the place of a member on its host, judged by its marker, its process, its unit and static pods. Pure. */
import { isAnyAddress } from "../../cluster-file/any-address.ts";
import { tidy, type MemberSpec, type Spec } from "../../cluster-file/spec.ts";
import { machinePlaceOf } from "../../cluster-file/target.ts";
import type { DataUser, Reachable } from "../../adapters/host/host.ts";
import { isInPlace } from "./in-place.ts";
import { readMarker } from "./member-marker.ts";
import { dataFolders } from "./question.ts";
import { supervisorOf } from "../../adapters/host/places/supervisors.ts";
import { isDefined, startIn } from "./member-start.ts";

/** The strongest evidence on the host. */
export type Ownership =
  /** kubelet starts an etcd on the member's data, also while no process runs. */
  | { readonly by: "static-pod"; readonly manifest: string; readonly user: DataUser | undefined }
  /** An etcd outside of the member's unit has the database open. */
  | { readonly by: "process"; readonly user: DataUser }
  /** The member marker, or a unit that quorate wrote for this cluster. */
  | { readonly by: "quorate" }
  /** A unit of the member's name that quorate neither wrote nor adopted. */
  | { readonly by: "unit"; readonly runs: boolean }
  /** Files in the data folder, and no sign of who uses them. */
  | { readonly by: "unknown" }
  | { readonly by: "nobody" };

export function ownershipOf(spec: Spec, member: MemberSpec, host: Reachable): Ownership {
  const { service } = host;
  // The main process of a unit may be a script that has started etcd.
  const user = host.dataUsers?.find(
    ({ controlGroup }) => !supervisorOf(spec).contains(member, controlGroup, machinePlaceOf(spec, member)),
  );
  const manifest = otherPodsOn(member, host).find((pod) => usesData(pod, member, host))?.manifest;
  if (manifest !== undefined) return { by: "static-pod", manifest, user };
  if (user !== undefined) return { by: "process", user };
  // quorate leaves the owner's definition as it is, and the hazards of its goals decide about the data.
  if (isInPlace(host)) return { by: "quorate" };
  // The folders of a local member are below the operator's records.
  if (member.host.kind === "local" || hasOwnUnit(member, host) || hasOwnMarker(host)) return { by: "quorate" };
  // The unit of a package that never ran has nothing to lose: it stays, and quorate's unit overrides it.
  const hasUnit = isDefined(member, host) || (service.installed && hasFiles(host));
  const runs = service.state === "running" || service.state === "starting";
  if (hasUnit || service.state !== "stopped") return { by: "unit", runs };
  return { by: hasFiles(host) ? "unknown" : "nobody" };
}

export const hasFiles = ({ data }: Reachable): boolean => data.kind !== "absent" && data.kind !== "empty";

/** quorate's units name the folder for its own records, which contains the cluster's name. */
const hasOwnUnit = ({ paths }: MemberSpec, { texts }: Reachable): boolean =>
  texts[paths.unit]?.includes(`${paths.state}/`) === true;

/** A marker says nothing about an etcd that somebody has installed there since, with the data of another cluster. */
function hasOwnMarker({ marker, data }: Reachable): boolean {
  const clusterId = readMarker(marker)?.clusterId;
  return clusterId !== undefined && (data.kind !== "member" || data.clusterId === clusterId);
}

/** What the manifest of a static pod says of its etcd, with the host's paths. */
interface Pod {
  readonly manifest: string;
  readonly text: string;
  /** undefined: the data folder is not on the command line or in a variable, as with a script or a configuration file. */
  readonly folders: readonly string[] | undefined;
  readonly listenUrls: readonly string[];
}

/** The static pods of etcd besides the member's own. */
function otherPodsOn({ paths }: MemberSpec, { staticPods = {} }: Reachable): Pod[] {
  const others = Object.entries(staticPods).filter(([manifest]) => manifest !== paths.unit);
  return others.map(([manifest, text]) => {
    const { flags } = startIn(text);
    const values = (...names: string[]): string[] => names.flatMap((name) => flags[name]?.value ?? []);
    const folders = values("data-dir", "wal-dir").map(tidy);
    return {
      manifest,
      text,
      folders: flags["data-dir"] === undefined ? undefined : folders,
      listenUrls: values("listen-client-urls", "listen-peer-urls").flatMap((urls) => urls.split(",")),
    };
  });
}

function usesData({ folders, text }: Pod, member: MemberSpec, { disks }: Reachable): boolean {
  const own = dataFolders(member).flatMap((path) => [path, disks[path]?.real ?? path]);
  const named = folders ?? text.split(/[\s"'=,[\]{}]+/).map((word) => word.replace(/\/$/, ""));
  return named.some((path) => own.includes(path));
}

/** A static pod whose etcd listens where the member is to listen. Whichever starts second fails, at every boot. */
export function podOnPorts(member: MemberSpec, host: Reachable): { manifest: string; url: string } | undefined {
  const own = [...member.client.listen, ...member.peer.listen];
  return otherPodsOn(member, host)
    .flatMap(({ manifest, listenUrls }) => listenUrls.map((url) => ({ manifest, url })))
    .find(({ url }) => own.some((other) => collide(url, other)));
}

function collide(first: string, second: string): boolean {
  const one = listenerAt(first);
  const other = listenerAt(second);
  if (one === undefined || other === undefined || one.port !== other.port) return false;
  return one.host === other.host || isAnyAddress(one.host) || isAnyAddress(other.host);
}

/** @returns the host in its canonical spelling, without brackets; undefined when the text is no URL */
function listenerAt(url: string): { host: string; port: string } | undefined {
  if (!URL.canParse(url)) return undefined;
  const { hostname, port } = new URL(url);
  return { host: hostname.replace(/^\[|\]$/g, ""), port };
}
