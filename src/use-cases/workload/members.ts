/** Containers and their settings → members, with their ports and the places of their data. Pure. */
import { posix } from "node:path";
import { QuorateError } from "../../base/errors/errors.js";
import { addressIn, isAnyAddress } from "../../cluster-file/any-address.js";
import { initialPeerUrl, isQualifiedFormOf } from "../../cluster-file/flags/listed-peer-url.js";
import { tidy } from "../../cluster-file/spec.js";
import type { ContainerListener, ContainerStorage, WorkloadMember } from "../../cluster-file/workload.js";
import { containerName } from "./clusters.js";
import type { ContainerStart } from "./read-start.js";
import { isLoopback } from "../../cluster-file/address.js";

/** @throws QuorateError E_CONTAINER when two members cannot be told apart */
export function membersOf(starts: readonly ContainerStart[]): WorkloadMember[] {
  const members = starts.map((start): WorkloadMember => {
    const { found, settings, hasAllSettings, settingSources, loggedVersion } = start;
    const others = starts.filter((other) => other !== start);
    const peer = listenerOf(start, others, "peer", start.certifiedName ?? found.hostname);
    return {
      name: nameOf(start),
      place: found.place,
      image: found.image,
      loggedVersion,
      settings,
      hasAllSettings,
      settingSources,
      ownersStart: start.ownersStart,
      readFile: (path) => found.readFile(path),
      clientFiles: start.clientFiles,
      client: listenerOf(start, others, "client", new URL(peer.urls[0]).hostname),
      peer,
      storage: storageOf(start),
    };
  });
  const twin = members.find((member) => members.some((other) => other !== member && other.name === member.name));
  if (twin === undefined) return members;
  throw new QuorateError("E_CONTAINER", `several containers start a member with the name ${twin.name}`, {
    next: "give each its own --name",
  });
}

/** The name is a part of paths and commands, so one with other characters gives way to its container's. */
function nameOf(start: ContainerStart): string {
  const { name = "" } = start.settings;
  return /^\w[\w.-]*$/.test(name) ? name : containerName(start);
}

const flagsOf = {
  client: { advertised: "advertise-client-urls", listened: "listen-client-urls", usual: "http://localhost:2379" },
  peer: { advertised: "initial-advertise-peer-urls", listened: "listen-peer-urls", usual: "http://localhost:2380" },
} as const;

const urlsIn = ({ settings }: ContainerStart, flag: string): string[] =>
  (settings[flag]?.split(",") ?? [])
    .map((url) => url.trim().replace(/\/$/, ""))
    .filter((url) => /^https?:/.test(url) && URL.canParse(url));

/** @param host for a member that advertises nothing of its own, such as only a Service, or 0.0.0.0 */
function listenerOf(
  start: ContainerStart,
  others: readonly ContainerStart[],
  kind: keyof typeof flagsOf,
  host: string,
): ContainerListener {
  const { advertised, listened, usual } = flagsOf[kind];
  const shared = others.flatMap((other) => urlsIn(other, advertised));
  const own = urlsIn(start, advertised).filter((url) => !shared.includes(url));
  const isDialled = (url: string): boolean => kind === "peer" || !isAnyAddress(addressIn(url).host);
  const [written] = own.filter(isDialled);
  const named = kind === "peer" ? listedUrlOf(start, others, written) : written;
  const listening = urlsIn(start, listened);
  // A listener on the container's loopback is the last that can be reached from outside.
  const outward = listening.filter((url) => isAnyAddress(addressIn(url).host));
  // In a pod it comes next, since a port-forward leads there.
  const forwarded = start.found.place.kind === "pod" ? listening.filter((url) => isLoopback(addressIn(url).host)) : [];
  const candidates = [...outward, ...forwarded, ...listening];
  const fitting = candidates.find((url) => named !== undefined && new URL(url).protocol === new URL(named).protocol);
  const listener = fitting ?? candidates[0] ?? named ?? usual;
  const { host: bound, port } = addressIn(listener);
  const isBound = listening.includes(listener) && !isAnyAddress(bound);
  const isAlone = kind === "peer" && others.length === 0 && (start.hasAllSettings || start.logsDefaultPeer === true);
  const first = named ?? (isAlone ? usual : `${new URL(listener).protocol}//${host}:${port}`);
  return { urls: [first, ...own.filter((url) => url !== first)], port, ...(isBound && { host: bound }) };
}

/** A single member needs no entry, and its `initial-cluster` may be etcd's default. */
function listedUrlOf(
  start: ContainerStart,
  others: readonly ContainerStart[],
  written: string | undefined,
): string | undefined {
  const entry = initialPeerUrl(start.settings["name"], start.settings["initial-cluster"]);
  if (entry === undefined || others.length === 0) return written;
  return written === undefined || isQualifiedFormOf(entry, written) ? entry : written;
}

function storageOf({ found, settings, hasAllSettings }: ContainerStart): ContainerStorage | undefined {
  const written = settings["data-dir"] ?? (hasAllSettings ? `${settings["name"] ?? "default"}.etcd` : undefined);
  if (written === undefined) return undefined;
  const absolute = (path: string): string => posix.resolve(found.workingDirectory, path);
  const data = absolute(written);
  const ofLog = settings["wal-dir"] ? absolute(settings["wal-dir"]) : undefined;
  const walDir = ofLog === posix.join(data, "member/wal") ? undefined : ofLog;
  const longestFirst = found.volumes.map(tidy).toSorted((a, b) => b.length - a.length);
  const volumeOf = (path: string): string | undefined => longestFirst.find((one) => `${path}/`.startsWith(`${one}/`));
  const ofData = volumeOf(data);
  const ofWal = volumeOf(walDir ?? data);
  if (ofData === undefined || ofWal === undefined) return undefined;
  return {
    data,
    walDir,
    volumes: ofWal === ofData ? [ofData] : [ofData, ofWal],
  };
}
