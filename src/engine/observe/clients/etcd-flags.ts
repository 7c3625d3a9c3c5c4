/** The settings by which a client reaches etcd, as its arguments and variables have them. Pure. */
import type { ClientTlsPaths } from "../../../adapters/host/host.ts";
import type { ListedKind } from "../../../cluster-file/clients/listed-client.ts";
import { includesAll } from "../trusted-cas.ts";
import { unknown, type Command } from "../flags.ts";

/** The paths are as the client sees them. */
export interface EtcdFlags extends ClientTlsPaths {
  readonly endpoints: readonly string[];
}

export const tlsParts = ["ca", "cert", "key"] as const;

type FlagNames = Readonly<Record<keyof EtcdFlags, string>>;

export const apiServerFlags: FlagNames = {
  endpoints: "etcd-servers",
  ca: "etcd-cafile",
  cert: "etcd-certfile",
  key: "etcd-keyfile",
};

export const flagNamesOf = (kind: ListedKind): FlagNames =>
  kind === "flannel" ? { ...apiServerFlags, endpoints: "etcd-endpoints" } : apiServerFlags;

export const flannelVariable = (flag: string): string => `FLANNELD_${flag.toUpperCase().replaceAll("-", "_")}`;

/** Every value of a flag, which may have one dash or two, and its value in the same word or in the next. */
export const valuesOfFlag = (words: readonly string[], flag: string): string[] =>
  words.flatMap((word, index) => {
    const [, name, value = words[index + 1] ?? ""] = /^--?([\w-]+)(?:=(.*))?$/s.exec(word) ?? [];
    return name === flag ? [value] : [];
  });

export const urlsIn = (list: string): string[] =>
  list
    .split(/[,;]/)
    .map((url) => url.trim().replace(/^"|\/?"?$/g, ""))
    .filter((url) => url !== "");

/** @returns undefined when the endpoints are not there, or when a value is not known */
export function etcdFlagsIn(
  kind: ListedKind,
  words: readonly string[],
  variables: Readonly<Record<string, string>> = {},
): EtcdFlags | undefined {
  function valuesOf(part: keyof EtcdFlags): string[] {
    const flag = flagNamesOf(kind)[part];
    const given = valuesOfFlag(words, flag);
    // An API server adds up the lists of a repeated flag, and flanneld takes the last one.
    if (kind !== "flannel") return given;
    return [given.at(-1) ?? variables[flannelVariable(flag)] ?? ""];
  }
  const endpoints = valuesOf("endpoints").flatMap(urlsIn);
  const [ca, cert, key] = tlsParts.map((part) => valuesOf(part).at(-1) || undefined);
  const isUnknown = [...endpoints, ca, cert, key].some((value = "") => value.includes("$") || value.includes(unknown));
  return endpoints.length === 0 || isUnknown ? undefined : { endpoints, ca, cert, key };
}

/** @returns undefined when flanneld is given no prefix */
export const prefixIn = ({ arguments: words, environment }: Command): string | undefined =>
  (valuesOfFlag(words, "etcd-prefix").at(-1) ?? environment["FLANNELD_ETCD_PREFIX"])?.replace(/(?<=.)\/$/, "") ||
  undefined;

/** The endpoints of each entry of `--etcd-servers-overrides`, which has the form `group/resource#URL;URL`. */
export const overridesIn = (words: readonly string[]): string[][] =>
  valuesOfFlag(words, "etcd-servers-overrides")
    .flatMap((value) => value.split(","))
    .map((entry) => urlsIn(entry.split("#")[1] ?? ""))
    .filter((urls) => urls.length > 0);

/** The flags of an API server with their values, by name. */
export function apiServerValues(flags: EtcdFlags): Map<string, string> {
  const values = new Map([[apiServerFlags.endpoints, flags.endpoints.join(",")]]);
  for (const part of tlsParts) {
    const path = flags[part];
    if (path !== undefined) values.set(apiServerFlags[part], path);
  }
  return values;
}

export const isSameSet = (some: readonly string[], others: readonly string[]): boolean =>
  includesAll(some, others) && includesAll(others, some);
