/** One side of a TLS connection: what it presents, and what it demands of the other side. */
import type { LeafCertificate } from "./certificate.ts";
import { canonicalSuite, defaultSuites, http2Suites, knownSuites, requiredSuites } from "./suites.ts";

export type Port = "client" | "peer";

/** etcd's flags by name, without dashes. */
export type Settings = Readonly<Record<string, string | undefined>>;

/** The serials on a CRL, or why etcd cannot use the file, such as "is missing". */
export type Crl = { readonly serials: readonly string[] } | { readonly unusable: string };

/** The content of the files that a side reads. What is absent is unknown. */
export interface SideFiles {
  readonly certificate?: LeafCertificate | undefined;
  /** The CAs that it has loaded, by fingerprint. */
  readonly trustedCas?: readonly string[] | undefined;
  readonly crl?: Crl | undefined;
}

/** A flag that restricts the other side's certificate to some names. */
export interface AllowedNames {
  readonly flag: string;
  readonly field: "commonName" | "names";
  readonly names: readonly string[];
}

export interface Side extends SideFiles {
  /** The member's name, or another word for messages. */
  readonly name: string;
  /** As a listener, it asks for the dialler's certificate. */
  readonly verifiesDiallers: boolean;
  readonly allowed: readonly AllowedNames[];
  readonly versions: readonly string[];
  /** Its cipher suites for TLS 1.2. Those of TLS 1.3 cannot be chosen, and fit every key. */
  readonly suites: readonly string[];
  /** Why etcd does not open this port with these settings. */
  readonly conflict?: string | undefined;
}

const everyVersion: readonly string[] = ["TLS1.2", "TLS1.3"];

/** A gRPC client with the default settings, such as quorate or etcdctl. */
export const clientSide = (name: string, files: SideFiles): Side => ({
  ...files,
  name,
  verifiesDiallers: false,
  allowed: [],
  versions: everyVersion,
  suites: http2Suites,
});

/** A member at one of its ports. It dials its peers with the settings of its peer port. */
export function memberSide(name: string, port: Port, settings: Settings, files: SideFiles): Side {
  const prefix = port === "peer" ? "peer-" : "";
  const lowest = settings["tls-min-version"] || "TLS1.2";
  const highest = settings["tls-max-version"] || "TLS1.3";
  const suites = listIn(settings["cipher-suites"]).map(canonicalSuite);
  const side: Side = {
    ...files,
    name,
    crl: settings[`${port}-crl-file`] ? files.crl : { serials: [] },
    verifiesDiallers: Boolean(settings[`${prefix}trusted-ca-file`]) || settings[`${prefix}client-cert-auth`] === "true",
    allowed: allowedNames(port, settings),
    versions: everyVersion.filter((version) => lowest <= version && version <= highest),
    suites: suites.length === 0 ? defaultSuites : suites,
  };
  return { ...side, conflict: conflictIn(side, port, suites) };
}

/** Whether the port serves with TLS; undefined when the settings do not say. */
export const hasTlsAt = (port: Port, settings: Settings): boolean | undefined =>
  settings[`listen-${port}-urls`]?.includes("https:");

const listIn = (value = ""): string[] => (value === "" ? [] : value.split(","));

function allowedNames(port: Port, settings: Settings): AllowedNames[] {
  const restriction = (flag: string, field: AllowedNames["field"]): AllowedNames[] =>
    settings[flag] ? [{ flag, field, names: listIn(settings[flag]) }] : [];
  return [
    ...restriction(`${port}-cert-allowed-cn`, "commonName"),
    ...restriction(`${port}-cert-allowed-hostname`, "names"),
  ];
}

/** @param listed the suites that the settings name */
function conflictIn({ versions, allowed }: Side, port: Port, listed: readonly string[]): string | undefined {
  if (versions.length === 0) return "tls-min-version is above tls-max-version";
  if (allowed.length > 1) return `${allowed.map(({ flag }) => flag).join(" and ")} exclude each other`;
  if (listed.length === 0) return undefined;
  const unknown = listed.find((suite) => !knownSuites.includes(suite));
  if (unknown !== undefined) return `cipher-suites has the unknown name ${JSON.stringify(unknown)}`;
  if (!versions.includes("TLS1.2")) return "cipher-suites cannot be set when tls-min-version is TLS1.3";
  if (port === "client" && !requiredSuites.some((suite) => listed.includes(suite)))
    return `HTTP/2 needs ${requiredSuites.join(" or ")} in cipher-suites`;
  return undefined;
}
