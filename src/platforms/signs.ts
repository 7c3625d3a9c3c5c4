/** What platforms read in a site to recognize themselves, and to choose the member at which etcdctl runs. */
import type { Command } from "../base/errors/remedy.ts";
import type { Site, SiteMember } from "./site.ts";
import { known, type Word } from "./words.ts";
import { initialMembers } from "../cluster-file/flags/initial-cluster.ts";

export const isWrappedBy = ({ origin }: SiteMember, ...wrappers: readonly string[]): boolean =>
  origin?.wrappers?.some((wrapper) => wrappers.includes(wrapper)) === true;

/** kubelet gives this prefix to the containers that it lets Docker run. */
export const isInPod = (member: SiteMember): boolean =>
  isWrappedBy(member, "cri", "kubectl", "kubelet") ||
  member.origin?.container?.startsWith("k8s_") === true ||
  member.origin?.controlGroup?.includes("kubepods") === true;

export const isInContainer = (member: SiteMember): boolean => isWrappedBy(member, "docker", "compose", "container");

export const peerHostOf = ({ peerUrls }: SiteMember): string | undefined =>
  /^https?:\/\/([\w.-]+):\d+\/?$/.exec(peerUrls?.[0] ?? "")?.[1];

/** The paths of its data and certificates, as its process sees them. */
export const pathsOf = ({ dataDir, settings = {} }: SiteMember): string[] =>
  [settings["data-dir"], dataDir, settings["cert-file"], settings["peer-cert-file"]].flatMap((path) => path ?? []);

export const hasBitnamisImage = (member: SiteMember): boolean =>
  isWrappedBy(member, "bitnami") || pathsOf(member).some((path) => /^(?:\/opt)?\/bitnami\//.test(path));

/** @returns undefined when the evidence names no member that may work */
export function memberToAsk({ members }: Site, { avoids, via }: Command): SiteMember | undefined {
  if (via !== undefined) return members.find(({ name }) => name === via);
  const others = members.filter(({ name, isListed }) => name !== avoids && isListed !== false);
  const serving = others.find(({ servingUrl }) => servingUrl !== undefined);
  return serving ?? others.find(({ isSilent }) => isSilent !== true) ?? onlyInSettings(members)[0];
}

/** Without a member list, the members that only an `initial-cluster` names. */
function onlyInSettings(members: readonly SiteMember[]): SiteMember[] {
  if (members.some(({ isListed }) => isListed !== undefined)) return [];
  const initial = members.flatMap(({ settings }) => initialMembers(settings?.["initial-cluster"]));
  return initial.flatMap(({ name, peerUrls }) => {
    const isKnown = members.some(
      (one) => (one.etcdName ?? one.name) === name || one.peerUrls?.some((url) => peerUrls.includes(url)),
    );
    return isKnown ? [] : { name, etcdName: name, peerUrls };
  });
}

/**
 * etcdctl's flags in a member's own container. The members of a cluster are taken to have the same paths.
 * @param url the member's client URL, where it is known
 */
export function flagsInside(site: Site, url: string | undefined): Word[] {
  if (/^http:.*:2379\/?$/.test(advertisedUrl(site, url))) return [];
  return ["--endpoints", known(url?.split(",")[0], "URL"), ...certificateFlags(site, url)];
}

const clientSettings = ({ members }: Site): NonNullable<SiteMember["settings"]> =>
  members.find((member) => member.settings?.["advertise-client-urls"] !== undefined)?.settings ?? {};

const advertisedUrl = (site: Site, url: string | undefined): string =>
  (url ?? clientSettings(site)["advertise-client-urls"] ?? "").split(",")[0] ?? "";

/** etcdctl's flags for TLS, with a member's own files; none unless the members are known to use TLS. */
export function certificateFlags(site: Site, url?: string): Word[] {
  if (!advertisedUrl(site, url).startsWith("https:")) return [];
  const settings = clientSettings(site);
  const ca = ["--cacert", known(settings["trusted-ca-file"], "CA_FILE")];
  const pair = ["--cert", known(settings["cert-file"], "CERT_FILE"), "--key", known(settings["key-file"], "KEY_FILE")];
  return [...ca, ...pair];
}
