/** The values that a flag at fault may be meant to have, by the member's past, the member list and its host. Pure. */
import { isAnyAddress, isLoopback, urlOf } from "../../../../cluster-file/address.ts";
import { isIpHost } from "../../../../cluster-file/any-address.ts";
import { initialMembers } from "../../../../cluster-file/flags/initial-cluster.ts";
import { distance } from "../../../../cluster-file/text/nearest.ts";
import { urlsIn, urlText } from "../urls.ts";
import { cleanValues } from "./clean-values.ts";
import type { Aim } from "./mistakes.ts";
import type { NextStart } from "./next-start.ts";
import { canListenAt, listenFlags } from "./refusals.ts";
import { bare } from "./written.ts";

/** @param present as it is written; "" for a flag that is missing @returns the likeliest first */
export function wantedValues(flag: string, present: string, next: NextStart, aim: Aim): string[] {
  const { good, directories, entry, trial } = aim;
  if (flag === "data-dir") return directories === undefined ? [] : [directories.data];
  if (flag === "wal-dir") return directories?.wal === undefined ? [] : [directories.wal];
  if (hasLostAddress(flag, next, aim)) return [];
  const past = good?.settings[flag];
  const values = [
    ...cleanValues(flag, present),
    // etcd reports a number of hours as a duration, and its defaults like settings.
    ...(past === undefined || (flag === "auto-compaction-retention" && good?.given.includes(flag) !== true)
      ? []
      : [past]),
    ...(flag === "name" ? [entry?.name ?? "", ...namesAtOwnUrl(next)] : []),
    ...(flag === "election-timeout" ? [String(5 * Number(next.settings["heartbeat-interval"] ?? 100))] : []),
    ...(flag.endsWith("-urls") ? fittingUrls(flag, bare(present), next, aim) : []),
    ...(flag === "initial-cluster" ? withOwnEntry(next, aim) : []),
    ...Object.keys(trial.hasFile).filter((path) => flag.endsWith("-file") && isSlipOf(bare(present), path, past)),
  ];
  const exists = (value: string): boolean => !flag.endsWith("-file") || trial.hasFile[value] === true;
  return [...new Set(values)].filter((value) => value !== "" && value !== "NaN" && exists(value));
}

/** A file that the last good start has read is lost, and its neighbour is no substitute. Nor is a key for a certificate. */
const isSlipOf = (written: string, path: string, past: string | undefined): boolean =>
  past === undefined && distance(written, path) <= 2;

/** The settings are as they were, and the host has changed. Then the member list and the certificates matter too. */
function hasLostAddress(flag: string, { settings }: NextStart, { good, entry, trial }: Aim): boolean {
  const { addresses } = trial;
  if (!listenFlags.includes(flag) || addresses === undefined) return false;
  const known = good?.settings ?? (entry === undefined ? settings : {});
  const urls = [
    known[flag],
    known["advertise-client-urls"],
    known["initial-advertise-peer-urls"],
    entry?.peerUrls.join(),
  ];
  const former = urls.slice(good === undefined ? 1 : 0).flatMap(urlsIn);
  return urlsIn(settings[flag]).some(
    ({ host }) => !canListenAt(host, addresses) && former.some((url) => url.host === host && isIpHost(host)),
  );
}

const namesAtOwnUrl = ({ settings }: NextStart): string[] =>
  initialMembers(settings["initial-cluster"])
    .filter(({ peerUrls }) => peerUrls.join() === settings["initial-advertise-peer-urls"])
    .map(({ name }) => name);

function withOwnEntry({ settings }: NextStart, { trial }: Aim): string[] {
  const advertised = settings["initial-advertise-peer-urls"] ?? "";
  if (!urlsIn(advertised).some(({ host }) => trial.addresses?.includes(host))) return [];
  const entries = initialMembers(settings["initial-cluster"]).flatMap(({ name, peerUrls }) =>
    (name === settings["name"] ? advertised.split(",") : peerUrls).map((url) => `${name}=${url}`),
  );
  return [entries.join()];
}

/** Each URL in turn gives way to one that fits the member's other URLs, or goes. The nearest come first. */
function fittingUrls(flag: string, present: string, next: NextStart, aim: Aim): string[] {
  const parts = present.split(",");
  const fitting = urlsFitting(flag, present, next, aim);
  const replaced = parts.flatMap((_, index) => fitting.map((url) => parts.with(index, url).join()));
  const shorter = parts.length > 1 ? parts.map((_, index) => parts.toSpliced(index, 1).join()) : [];
  const byNearness = replaced.toSorted((a, b) => distance(a, present) - distance(b, present));
  const listed = flag === "initial-advertise-peer-urls" ? (aim.entry?.peerUrls.join() ?? []) : [];
  return [listed, byNearness, shorter].flat();
}

function urlsFitting(flag: string, present: string, { settings }: NextStart, { entry, trial }: Aim): string[] {
  const { addresses = [] } = trial;
  const ownEntry = initialMembers(settings["initial-cluster"]).find(({ name }) => name === settings["name"]);
  const ofPeers = urlsIn((entry ?? ownEntry)?.peerUrls.join() ?? settings["initial-advertise-peer-urls"]);
  const ofClients = urlsIn(settings[flag === "advertise-client-urls" ? "listen-client-urls" : "advertise-client-urls"]);
  const dialled = flag.includes("peer") ? ofPeers : flag.endsWith("client-urls") ? ofClients : urlsIn(present);
  const ownHosts = [...ofPeers, ...ofClients].map(({ host }) => host);
  if (!listenFlags.includes(flag)) {
    const hosts = ownHosts.filter((host) => !isAnyAddress(host));
    return flag.includes("peer")
      ? dialled.map(urlText)
      : dialled.flatMap(({ scheme, port }) => hosts.map((host) => urlOf(scheme, host, port)));
  }
  const others = listenFlags.slice(0, 2).flatMap((one) => urlsIn(settings[one]).map(({ host }) => host));
  const outer = addresses.filter((address) => !isLoopback(address) && !address.includes(":"));
  const near = ["0.0.0.0", "127.0.0.1", ...addresses].filter(
    (host) => distance(urlsIn(present)[0]?.host ?? "", host) <= 2,
  );
  const hosts = [...ownHosts, ...others, ...near, ...(outer.length === 1 ? outer : [])].filter((host) =>
    canListenAt(host, addresses),
  );
  return dialled.flatMap(({ scheme, port }) => [...new Set(hosts)].map((host) => urlOf(scheme, host, port)));
}
