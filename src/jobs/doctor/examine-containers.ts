/** What their runtime knows of members in containers or pods, and the files of those that are down. */
import type { Container, ContainerState, HostLine, Reachable } from "../../adapters/host/host.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { containerService, memberOf } from "../../cluster-file/workload-spec.ts";
import type { ContainerPlace, Workload, WorkloadMember } from "../../cluster-file/workload.ts";
import type {
  ClusterEvidence,
  MemberEvidence,
  SourceReport,
} from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { unfinishedIn } from "../../engine/diagnosis/evidence/compared.ts";
import type { ReachedHost } from "../../engine/diagnosis/evidence/host-evidence.ts";
import type { Collected } from "../../engine/diagnosis/evidence/merge.ts";
import { questionAbout } from "../../engine/observe/question.ts";
import { recoveryPath } from "../../engine/observe/recovery-record.ts";
import { restoreRecordPath } from "../../engine/observe/restore-record.ts";
import { everyPlatform } from "../../platforms/every-platform.ts";
import { originAt } from "../../platforms/of-cluster.ts";
import type { Containers } from "../../world/world.ts";
import { collectedOnHosts } from "./host-members.ts";
import { unreachedHost } from "./hosts/examine-host.ts";
import type { ExaminedHost } from "./hosts/host-subject.ts";
import { readHostData } from "./hosts/host-data.ts";
import { areFromFile } from "../../engine/observe/settings/values.ts";
import { logWindow } from "./hosts/log-window.ts";
import { startOf } from "../../engine/observe/member-start.ts";
import { unsafeDataOf, whyUnshared } from "../../cluster-file/data-obstacle.ts";

const mostLines = 4_000;

interface Examining {
  readonly containers: Containers;
  /** How far back the logs are read. */
  readonly sinceMs: number;
  readonly now: number;
  /** false: no helper is started. */
  readonly volumes?: boolean | undefined;
  /** The volumes may have the record of a restore or a recovery, so those of members that run are read too. */
  readonly mayBeUnfinished?: boolean | undefined;
  readonly isForRepair?: boolean | undefined;
  /** The members' answers show which of those that run do not serve. */
  readonly asking?: Promise<Pick<ClusterEvidence, "members">>;
}

/** Never rejects because of a member. A helper is started only for one that is down, or around a repair. */
export async function examineContainers(
  { members }: Workload,
  examining: Examining,
): Promise<Collected & Pick<ClusterEvidence, "unfinished" | "statefulSet">> {
  const [statefulSet, examined] = await Promise.all([
    readSet(members, examining.containers),
    Promise.all(members.map((member) => examineMember(member, examining))),
    examining.isForRepair === true ? startSurvivorsHelpers(members, examining) : undefined,
  ]);
  const volumes = examined.flatMap(({ volume }) => volume ?? []);
  const hosts = Object.fromEntries(volumes.map(({ place, observed }) => [place.name, observed]));
  const places = volumes.map(({ place }) => place);
  const withoutVolumes = examined.map(({ volume: _volume, ...host }) => host);
  const collected = collectedOnHosts(withoutVolumes, examining.now);
  return {
    ...collected,
    members: collected.members.map((one, index) => withPlace(one, members[index])),
    statefulSet,
    unfinished: unfinishedIn(places, { at: examining.now, hosts, etcd: {}, trust: {} }),
  };
}

/** The repair of a lost quorum reads every volume, and a pod takes seconds to start. It also reports any failure. */
async function startSurvivorsHelpers(members: Workload["members"], examining: Examining): Promise<void> {
  const { containers } = examining;
  const states = await Promise.all(
    members.map(({ name }) =>
      containers
        .of(name)
        .state()
        .catch(() => undefined),
    ),
  );
  if (states.filter((one) => one?.state === "failed").length * 2 < members.length) return;
  async function start(member: WorkloadMember): Promise<void> {
    const { name, place, storage } = member;
    if (place.kind !== "pod" || storage === undefined || (await givesNoAnswer(name, examining))) return;
    const host = containers.openHost(name);
    await host
      .observe({ ...questionAbout(memberOf(member, storage), containerService), only: [] })
      .finally(() => host.close());
  }
  await Promise.all(members.filter((_, index) => runsSteadily(states[index])).map(start));
}

const runsSteadily = (now: ContainerState | undefined): boolean => now?.state === "running" && now.restarts === 0;

/** The reports on the members say it too, when the runtime cannot be asked. */
async function readSet([first]: Workload["members"], containers: Containers): Promise<ClusterEvidence["statefulSet"]> {
  const set = first && (await containers.of(first.name).readSet?.().catch(failureOf));
  return typeof set === "string" ? undefined : set;
}

async function examineMember(
  member: WorkloadMember,
  examining: Examining,
): Promise<ExaminedHost & Pick<OnVolume, "volume">> {
  const { name, settings, hasAllSettings } = member;
  const container = examining.containers.of(name);
  const state = await container.state().catch(failureOf);
  if (typeof state === "string") return { ...unreachedHost(name, state), settings, hasAllSettings };
  if (state.whyUnscheduled !== undefined)
    return { ...unreachedHost(name, `no node takes its pod: ${state.whyUnscheduled}`), settings, hasAllSettings };
  const isUp = runsSteadily(state);
  const reading = readLog(name, container, isUp ? examining.now : undefined, examining.sinceMs);
  async function readVolumeIfDown(): Promise<OnVolume> {
    if (examining.volumes === false) return { sources: [] };
    if (examining.mayBeUnfinished === true) return readVolume(member, examining.containers);
    const isDown = !isUp || (await reading).isInStartScript || (await givesNoAnswer(name, examining));
    return isDown ? readVolume(member, examining.containers) : { sources: [] };
  }
  const [log, events, { sources, disk, ...data }] = await Promise.all([
    reading,
    container.readEvents().catch((error: unknown) => [{ at: undefined, text: `no events: ${failureOf(error)}` }]),
    readVolumeIfDown(),
  ]);
  return {
    name,
    settings,
    hasAllSettings,
    repeatedFlags: member.repeatedFlags,
    ...(areFromFile(member.settingSources) && { configFile: {} }),
    host: { ...hostOf(member.place, state, events, log.isInStartScript), disk },
    logLines: log.lines,
    ...data,
    sources: [{ kind: "host", of: name, state: "read" }, log.report, ...sources],
  };
}

/** A failure of TLS shows that something listens, which may well be a member that serves. */
async function givesNoAnswer(name: string, { asking }: Examining): Promise<boolean> {
  const api = (await asking)?.members.find((member) => member.name === name)?.api;
  return api?.state === "silent" && api.kind !== "tls";
}

/** @returns why, in a clause */
function failureOf(error: unknown): string {
  if (!(error instanceof QuorateError)) throw error;
  const { code, message, next, details, hasOwnAdvice } = error;
  if (code === "E_CONTAINER_DENIED" || hasOwnAdvice) return `${message}; ${next}`;
  return details.found ?? message;
}

interface ReadLog {
  readonly lines: string[] | undefined;
  readonly report: SourceReport;
  /** By all lines, also those that are too old for `lines`. */
  readonly isInStartScript: boolean;
}

async function readLog(of: string, container: Container, end: number | undefined, sinceMs: number): Promise<ReadLog> {
  const read = await container.readLog(mostLines).catch(failureOf);
  if (typeof read === "string" || read.length === 0) {
    const why = typeof read === "string" ? read : "its container has no log";
    return { lines: undefined, report: { kind: "log", of, state: "failed", why }, isInStartScript: false };
  }
  const { lines, isCut } = logWindow({ lines: read, start: [], isCut: read.length >= mostLines }, sinceMs, end);
  const why = isCut ? `only its last ${lines.length} lines were read` : undefined;
  return {
    lines: lines.length === 0 ? undefined : lines,
    report: { kind: "log", of, state: "read", why },
    isInStartScript: everyPlatform.some((platform) => platform.isInStartScript?.(read)),
  };
}

function hostOf(
  place: ContainerPlace,
  now: ContainerState,
  events: readonly HostLine[],
  isInScript: boolean,
): ReachedHost {
  const { state, restarts, notes, isHeldBack, memoryLimitBytes: memoryBytes } = now;
  const isPodman = place.kind === "engine" && place.engine.program === "podman";
  const whileUp = isInScript ? "unknown" : "running";
  return {
    state: "reached",
    process: { state: state === "running" ? whileUp : "absent" },
    supervisor: {
      kind: place.kind === "pod" ? "kubelet" : "container",
      state,
      restarts,
      ...(isHeldBack && { isHeldBack }),
      log: [...events, ...notes],
    },
    limits: { controlGroup: `${isPodman ? "libpod " : ""}container ${place.container}`, memoryBytes },
  };
}

interface OnVolume extends Pick<ExaminedHost, "id" | "clusterId" | "data" | "sources">, Pick<ReachedHost, "disk"> {
  /** It has the records of a restore or a recovery. */
  readonly volume?: { readonly place: MemberSpec; readonly observed: Reachable };
}

async function readVolume(member: WorkloadMember, containers: Containers): Promise<OnVolume> {
  const { name, storage } = member;
  const unread = (state: SourceReport["state"], why: string): OnVolume => ({
    sources: [{ kind: "data", of: name, state, why }],
  });
  if (storage === undefined) return unread("skipped", whyUnshared(member));
  const place = memberOf(member, storage);
  const host = containers.openHost(name);
  try {
    const texts = [restoreRecordPath(place), recoveryPath(place)];
    const observed = await host.observe({ ...questionAbout(place, containerService), texts });
    if (observed.reach === "unreachable") return unread("failed", failureOf(observed.error));
    const version = startOf(place, observed)?.version;
    const disk = observed.disks[storage.data];
    return {
      ...(await readHostData(host, { name, pid: undefined, observed, place, version })),
      disk: disk && { mount: disk.mount, freeBytes: disk.freeBytes, isReadOnly: disk.readOnly },
      volume: { place, observed },
    };
  } finally {
    await host.close();
  }
}

function withPlace(evidence: MemberEvidence, member: WorkloadMember | undefined): MemberEvidence {
  if (member === undefined) return evidence;
  const unsafeData = unsafeDataOf(member);
  return { ...evidence, origin: originAt(member.place), ...(unsafeData && { unsafeData }) };
}
