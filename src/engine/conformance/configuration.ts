/** The host of every desired member: its unit, process configuration, version, member marker and certificates. */
import type { Reachable } from "../../adapters/host/host.ts";
import { isAcceptedProcess, readMarker, type AdoptedMarker } from "../observe/member-marker.ts";
import type { Observation } from "../observe/observation.ts";
import { differencesText, overrideReport } from "../observe/override-reports.ts";
import { overridesOf, strayArguments, type Overrides } from "../observe/overrides.ts";
import { desiredOf, settledSpec } from "../plan/desired.ts";
import { digestOf } from "../../base/files/digest.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { deviates, notSeen, transient, type Deviation } from "./deviation.ts";
import { sharedFileDeviations } from "./shared-files.ts";
import { trustPaths } from "../observe/question.ts";

export function configurationDeviations(fileSpec: Spec, version: string, observation: Observation): Deviation[] {
  const spec = settledSpec(fileSpec, observation);
  return spec.members.flatMap((member) => {
    const host = observation.hosts[member.name];
    const deviations = versionDeviations(member.name, version, observation);
    if (host?.reach === "reachable")
      return [...deviations, ...hostDeviations(spec, member, version, host, observation)];
    const why = host === undefined ? "it was not asked" : "it cannot be reached";
    return [...deviations, notSeen(member.name, "a host that is as the file says", why)];
  });
}

function versionDeviations(name: string, version: string, { etcd }: Observation): Deviation[] {
  const endpoint = etcd[name];
  if (endpoint?.state !== "serving" || endpoint.status.version === version) return [];
  return [deviates(name, `etcd ${version}`, `etcd ${endpoint.status.version}`)];
}

function hostDeviations(
  spec: Spec,
  member: MemberSpec,
  version: string,
  host: Reachable,
  observation: Observation,
): Deviation[] {
  const { service } = host;
  const { name, paths } = member;
  if (service.state === "starting") return [transient(deviates(name, "a running process", "one that is starting"))];
  if (service.state !== "running") return [deviates(name, "a running process", service.state)];
  const desired = desiredOf(spec, member, version, host.arch);
  const unit = host.texts[paths.unit] === undefined ? "absent" : digestOf(host.texts[paths.unit] ?? "");
  const marker = readMarker(host.marker);
  const adopted = service.config === undefined ? marker?.adopted : undefined;
  const marked = marker === undefined ? [deviates(name, "the member marker", "none")] : [];
  if (adopted !== undefined && isUnchanged(adopted, { config: desired.config, unit, process: service.fingerprint }))
    return marked;
  return [
    ...marked,
    ...(service.config === desired.config
      ? []
      : [deviates(name, "a process with the settings of the file", "one that was started with others")]),
    ...(unit === digestOf(desired.unit.text) ? [] : [deviates(name, "the unit of the file", "another one, or none")]),
    ...(service.enabled && !service.needsReload
      ? []
      : [deviates(name, "a unit that starts at boot", service.enabled ? "one that systemd has not reloaded" : "none")]),
    ...overrideDeviations(member.name, overridesOf(member, host, { text: desired.unit.text, version })),
    ...certificateDeviations(spec, member, host, observation),
    ...sharedFileDeviations(spec, member, version, host),
  ];
}

function overrideDeviations(name: string, overrides: Overrides): Deviation[] {
  const report = overrideReport(name, overrides);
  const strays = strayArguments(overrides);
  const deviations: Deviation[] = [];
  if (report !== undefined) {
    const deviation = deviates(name, "no drop-in that overrides the file", report.message);
    deviations.push({ ...deviation, dropIns: report.paths, remedies: [report.remedy] });
  }
  if (strays.length > 0)
    deviations.push(deviates(name, "a process with the arguments of the file", differencesText(strays)));
  return deviations;
}

/** An adopted member is accepted while its unit, its process and the configuration in the file stay the same. */
const isUnchanged = (
  accepted: AdoptedMarker,
  now: { readonly config: string; readonly unit: string; readonly process: string | undefined },
): boolean => accepted.config === now.config && accepted.unit === now.unit && isAcceptedProcess(accepted, now.process);

/** The certificates, keys, CAs and revocation list on one host. */
function certificateDeviations(
  spec: Spec,
  member: MemberSpec,
  host: Reachable,
  { trust, lists = {}, trustAnchors }: Observation,
): Deviation[] {
  if (spec.tls === undefined) return [];
  const { name } = member;
  const certificates = trust[name];
  if (certificates === undefined) return [deviates(name, "certificates", "none")];
  const open = trustPaths(spec, member).keys.filter((path) => host.stats[path]?.mode.endsWith("00") !== true);
  const desired = trustAnchors?.desired ?? [];
  const isDesired = (found: readonly string[] | undefined): boolean =>
    found === undefined || desired.length === 0 || found.every((root) => desired.includes(root));
  const list = spec.tls.revokes === true ? (lists[name] ?? "absent") : "current";
  return [
    ...(certificates.state === "ok" || certificates.state === "renewal-due"
      ? []
      : [deviates(name, "certificates of this cluster", certificates.reasons.join("; ") || certificates.state)]),
    ...(open.length === 0 ? [] : [deviates(name, "private keys that only their owner may read", open.join(", "))]),
    ...(isDesired(certificates.issuers) ? [] : [deviates(name, "certificates of the expected CA", "those of another")]),
    ...(isDesired(certificates.trustedCas)
      ? []
      : [deviates(name, "trust in the expected CA only", "trust in others too")]),
    ...(list === "current" ? [] : [deviates(name, "the current CRL", list)]),
  ];
}
