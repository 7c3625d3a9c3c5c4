/** Containers and their settings → members, with their ports and the places of their data. Pure. */
import { readableCertificates } from "../../../adapters/pki/leaf-certificate.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { versionOfImage } from "../../../base/versions/image.ts";
import { tidy } from "../../../cluster-file/spec.ts";
import type { WorkloadMember } from "../../../cluster-file/workload.ts";
import { defaultPeerUrl } from "../../../engine/members/bootstrapped.ts";
import type { Flags } from "../../../engine/observe/flags.ts";
import { listenersOf } from "../../../engine/observe/settings/container-listeners.ts";
import { movedText, pathsOf, unsafeDataIn } from "../../../engine/observe/settings/directories.ts";
import { mountWith } from "../../../engine/observe/settings/mounts.ts";
import { repeatedFlagsOf } from "../../../engine/observe/settings/values.ts";
import { containerName, taskAt } from "./clusters.ts";
import type { ContainerStart } from "./read-start.ts";

/** @throws QuorateError E_CONTAINER when two members cannot be told apart */
export function membersOf(starts: readonly ContainerStart[]): WorkloadMember[] {
  const members = starts.map((start): WorkloadMember => {
    const { found, settings, hasAllSettings, description } = start;
    const listeners = listenersOf({
      settings,
      others: starts.filter((other) => other !== start).map((other) => other.settings),
      hasDefaultPeerUrl: hasAllSettings || start.logged?.stated["initial-advertise-peer-urls"] === defaultPeerUrl,
      isForwarded: found.place.kind === "pod",
      hostname: certifiedName(found.hostname, start.clientFiles?.certificate),
    });
    return {
      name: nameOf(start),
      place: found.place,
      image: found.image,
      version: description?.version,
      loggedVersion: versionOfImage(found.image) === undefined ? start.logged?.version : undefined,
      settings,
      hasAllSettings,
      settingSources: sourcesOf(description?.flags ?? {}),
      repeatedFlags: repeatedFlagsOf(description?.flags),
      ownersStart: start.ownersStart,
      readFile: (path) => found.readFile(path),
      clientFiles: start.clientFiles,
      ...listeners,
      ...dataOf(start, starts),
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

const sourcesOf = (flags: Flags): WorkloadMember["settingSources"] =>
  Object.fromEntries(
    Object.entries(flags).flatMap(([name, { source, value: _value, ...marks }]) =>
      source === "command line" || source === "log" ? [] : [[name, { source, ...marks }]],
    ),
  );

function dataOf(start: ContainerStart, all: readonly ContainerStart[]): Pick<WorkloadMember, "storage" | "obstacle"> {
  const { found, description } = start;
  const { directories, nextDirectories } = description ?? {};
  if (directories === undefined) return { storage: undefined, obstacle: { kind: "unknown" } };
  const shared = found.volumes.map((inside) => ({ inside: tidy(inside), isLostAt: undefined }));
  const mounts = [...shared, ...(found.otherMounts ?? [])];
  const unsafeData = unsafeDataIn(directories, (path) => mountWith(path, mounts)?.isLostAt);
  if (unsafeData !== undefined) return { storage: undefined, obstacle: { kind: "no-volume", unsafeData } };
  const used = pathsOf(directories).map((path) => shared.find((one) => one === mountWith(path, mounts))?.inside);
  const [ofData, ...others] = new Set(used);
  if (ofData === undefined || others.includes(undefined)) return { storage: undefined, obstacle: { kind: "unshared" } };
  const volumes = [ofData, ...others.filter((one) => one !== undefined)] as const;
  const storage = { data: directories.data, walDir: directories.wal, volumes };
  if (nextDirectories === undefined) return { storage, obstacle: sharedService(start, all) };
  return { storage, obstacle: { kind: "moved", what: movedText(directories, nextDirectories) } };
}

function sharedService(start: ContainerStart, all: readonly ContainerStart[]): WorkloadMember["obstacle"] {
  const task = taskAt(start);
  if (task === undefined) return undefined;
  const { replicas = all.filter((one) => taskAt(one)?.service === task.service).length } = task;
  return task.slot !== undefined && replicas <= 1 ? undefined : { kind: "shared-service", service: task.service };
}

/**
 * The name under which a member that advertises none is verified.
 * @returns the qualified form of the host name that the certificate has, unless it has the name itself or no such form
 */
function certifiedName(hostname: string, pem: string | undefined): string {
  const [certificate] = readableCertificates(pem);
  if (certificate === undefined || certificate.checkHost(hostname) !== undefined) return hostname;
  const names = [...(certificate.subjectAltName ?? "").matchAll(/(?:^|, )DNS:([\w*.-]+)/g)];
  const qualified = names.map(([, name = ""]) => name.replace(/^\*/, hostname));
  return qualified.find((name) => name.startsWith(`${hostname}.`)) ?? hostname;
}
