/** The files for TLS that a member's unit names, and that its host lacks or that etcd cannot use. Pure. */
import type { Reachable } from "../../../adapters/host/host.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { startOf } from "../../observe/member-start.ts";
import { runsByOwnUnit } from "../../observe/observe-source.ts";
import { trustPaths } from "../../observe/question.ts";
import type { TlsFileFault } from "./installation-evidence.ts";
import { certificatesInPem } from "../../../base/tls/parse.ts";

export function tlsFileFaults(spec: Spec, member: MemberSpec, host: Reachable): TlsFileFault[] {
  if (spec.tls === undefined || host.marker === undefined || !runsByOwnUnit(member, host)) return [];
  const { live, texts, keys, list } = trustPaths(spec, member);
  // The cluster file may ask for files that are not installed yet, and that the member does not need so far.
  const named = new Set(Object.values(startOf(member, host)?.flags ?? {}).map(({ value }) => value));
  const ofSet = [
    ...Object.values(texts).map((path) => ({ path, fault: faultOfCertificate(host.texts[path]) })),
    ...keys.map((path) => ({ path, fault: faultOfKey(host.stats[path]) })),
  ].filter(({ path }) => named.has(path));
  const isLinkGone = ofSet.length > 0 && host.stats[live] === undefined;
  const faults: TlsFileFault[] = isLinkGone
    ? [{ path: live, fault: "missing" }]
    : ofSet.flatMap(({ path, fault }) => (fault === undefined ? [] : { path, fault }));
  return named.has(list) && host.digests[list] === undefined ? [...faults, { path: list, fault: "missing" }] : faults;
}

function faultOfCertificate(text: string | undefined): TlsFileFault["fault"] | undefined {
  if (text === undefined) return "missing";
  if (text.trim() === "") return "empty";
  return text.includes("-----BEGIN") && certificatesInPem(text).length === 0 ? "damaged" : undefined;
}

/** The content of a key stays on its host. */
function faultOfKey(stat: Reachable["stats"][string] | undefined): TlsFileFault["fault"] | undefined {
  if (stat === undefined) return "missing";
  return stat.size === 0 ? "empty" : undefined;
}
