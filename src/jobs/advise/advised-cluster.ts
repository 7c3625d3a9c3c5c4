/** Converts an observation of quorate's own cluster to the input for advice. Pure. */
import { flagsInForce, type Flags } from "../../engine/observe/flags.ts";
import type { HostObservation, ProcessFact, Reachable } from "../../adapters/host/host.ts";
import type { EndpointObservation, Observation } from "../../engine/observe/observation.ts";
import { trustPaths } from "../../engine/observe/question.ts";
import { desiredOf, settledSpec } from "../../engine/plan/desired.ts";
import { effectiveSettings } from "../../engine/plan/etcd-settings.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import type { AdvisedCluster, AdvisedMember, AdvisedUnit } from "../../engine/diagnosis/advice/input.ts";
import { advisedFiles, advisedListing, apiPart } from "../../engine/diagnosis/advice/of-members.ts";
import { freshest } from "../../engine/observe/member-list.ts";
import { supervisorOf } from "../../adapters/host/places/supervisors.ts";
import { siteOfCluster } from "../../platforms/of-cluster.ts";

const isStartCheck = /initial-corrupt-check$|^feature-gates$/;
const day = 86_400_000;

/**
 * @param observation settings are known only for hosts that were asked about the program `etcd`
 * @param configurationOf flags in the configuration file of a member's etcd; undefined when it was not read
 */
export function advisedCluster(
  spec: Spec,
  observation: Observation,
  configurationOf: (member: string, path: string) => Flags | undefined = () => undefined,
): AdvisedCluster {
  const currentSpec = settledSpec(spec, observation);
  return {
    now: observation.at,
    members: spec.members.map((member) => ({
      name: member.name,
      ...apiPart(observation.etcd[member.name]),
      ...hostPart(currentSpec, member, observation.hosts[member.name], observation.etcd[member.name], configurationOf),
      trust: trustPart(observation, member.name),
    })),
    listed: advisedListing(freshest(observation)),
    site: siteOfCluster(spec),
  };
}

/** The process of the member's unit or else, as in a container, the one that has the member's database open. */
export const processOf = ({ processes = [], service, dataUsers = [] }: Reachable): ProcessFact | undefined =>
  processes.find(({ pid }) => pid === service.pid) ??
  processes.find(({ pid }) => dataUsers.some((user) => user.pid === pid));

function hostPart(
  spec: Spec,
  member: MemberSpec,
  host: HostObservation | undefined,
  endpoint: EndpointObservation | undefined,
  configurationOf: (member: string, path: string) => Flags | undefined,
): Pick<
  AdvisedMember,
  "files" | "unreachable" | "machineId" | "arch" | "clockSkew" | "moved" | "unit" | "settings" | "asAsked"
> {
  if (host === undefined) return { files: [] };
  if (host.reach === "unreachable") return { files: [], unreachable: host.error.message };
  // A process that ends at this moment has no arguments any more.
  const found = processOf(host);
  const process = found?.arguments.length === 0 ? undefined : found;
  const flags =
    process && flagsInForce(process.arguments, process.environment, (path) => configurationOf(member.name, path));
  const version = endpoint?.state === "serving" ? endpoint.status.version : undefined;
  const { config } = host.service;
  const asAsked =
    version === undefined || config === undefined
      ? undefined
      : config === desiredOf(spec, member, version, host.arch).config;
  // Restored members are started once without the check at the start, which their units have again.
  const atNextStart = asAsked === true && version !== undefined ? effectiveSettings(version, spec.etcd.settings) : [];
  const inForce = Object.entries(flags ?? {}).map(([name, { value }]) => [name, value] as const);
  return {
    // Local members share a machine on purpose.
    ...(member.host.kind !== "local" && { machineId: host.machineId }),
    arch: host.arch,
    clockSkew: host.clockSkew,
    moved: host.moved,
    unit: unitPart(spec, member, host),
    files: advisedFiles(member.paths.data, spec.tls === undefined ? [] : trustPaths(spec, member).keys, host.stats),
    settings: flags && Object.fromEntries([...inForce, ...atNextStart.filter(([name]) => isStartCheck.test(name))]),
    asAsked,
  };
}

function unitPart(spec: Spec, member: MemberSpec, host: Reachable): AdvisedUnit | undefined {
  const { installed, enabled, restarts, needsReload } = host.service;
  if (!installed) return undefined;
  const unit = supervisorOf(spec).loadedSettings(member, host);
  return {
    kind: spec.service.kind,
    enabled,
    restarts,
    needsReload,
    ...(unit !== undefined && {
      restart: unit.restart,
      type: unit.type,
      openFiles: unit.openFiles,
      user: unit.user === "" ? "root" : unit.user,
    }),
  };
}

function trustPart(observation: Observation, member: string): AdvisedMember["trust"] {
  const certificates = observation.trust[member];
  if (certificates === undefined) return undefined;
  const { state, reasons, notAfter } = certificates;
  return {
    ...{ state, reasons },
    daysLeft: notAfter === undefined ? undefined : Math.floor((Date.parse(notAfter) - observation.at) / day),
  };
}
