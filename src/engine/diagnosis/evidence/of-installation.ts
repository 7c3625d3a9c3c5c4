/** The evidence in the observation of a host of the cluster file. Pure. */
import type { X509Certificate } from "node:crypto";
import type { HostObservation, Reachable } from "../../../adapters/host/host.ts";
import { restarters, supervisorOf } from "../../../adapters/host/places/supervisors.ts";
import { syntaxErrorIn } from "../../../base/files/yaml.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { placeOf } from "../../../cluster-file/target.ts";
import { showsNoStart } from "../../observe/new-member.ts";
import { hungDiskOf } from "../../observe/hung-disk.ts";
import { runsNoProcess } from "../../observe/observation.ts";
import { presentData } from "../../observe/present-data.ts";
import { dataFolders, trustPaths } from "../../observe/question.ts";
import { manifestCopies } from "../../observe/static-pod.ts";
import { described } from "./certificates.ts";
import type { MemberEvidence } from "./cluster-evidence.ts";
import type { ReachedHost } from "./host-evidence.ts";
import type { NodeEvidence, ServiceEvidence } from "./installation-evidence.ts";
import { digestLines } from "./log/digest/digest-lines.ts";
import { startOf } from "../../observe/member-start.ts";
import { diskOf } from "./host-rates.ts";
import { tlsFileFaults } from "./tls-files.ts";
import { certificatesInPem } from "../../../base/tls/parse.ts";

export const serviceOf = (spec: Spec, member: MemberSpec): ServiceEvidence => ({
  user: spec.service.user,
  group: spec.service.group,
  folders: dataFolders(member),
  showCommand: supervisorOf(spec).advice.show(member),
  unit: member.paths.unit,
  peerUrl: member.peer.url,
  ...(member.host.kind === "local" && { isLocal: true }),
});

export function leavesOn(spec: Spec, member: MemberSpec, { texts }: Reachable): X509Certificate[] {
  const { server, peer, healthcheck = "", apiServer = "" } = trustPaths(spec, member).texts;
  return [server, peer, healthcheck, apiServer].flatMap((path) => certificatesInPem(texts[path]).slice(0, 1));
}

type OnHost = Pick<MemberEvidence, "installation" | "host" | "data" | "log" | "settings">;

export function evidenceOn(spec: Spec, member: MemberSpec, observed: HostObservation, now: number): OnHost {
  if (observed.reach !== "reachable") {
    const { message: why, next } = observed.error;
    return { installation: { state: "unseen", why, next }, host: { state: "unreachable", why } };
  }
  const { place, host, isHeld } = presentData(spec, member, observed);
  const { service, data, listeners } = host;
  const hasLog = service.logTail.length > 0 && !showsNoStart(spec, member, host);
  const digest = hasLog ? digestLines(service.logTail, { isLive: true, now }) : undefined;
  const tlsFaults = tlsFileFaults(spec, member, host);
  return {
    installation: {
      state: service.state,
      isStopped: runsNoProcess(host),
      listensForPeers: listeners.some(({ port }) => port === member.peer.port),
      isMarked: host.marker !== undefined,
      ...(isHeld && { isHeld }),
      lacksLog: place !== undefined && data.kind === "foreign" && data.found.includes("member"),
      addresses: host.addresses,
      proxies: service.proxies ?? [],
      certificates: leavesOn(spec, member, host).map(described),
      ...(tlsFaults.length > 0 && { tlsFaults }),
      node: nodeOf(member, host),
    },
    host: hostOf(spec, place ?? member, host),
    data: place && {
      path: place.paths.data,
      content: data.kind === "denied" ? "unreadable" : data.kind,
      databaseBytes: host.databaseBytes,
      holders: host.dataUsers?.map(({ pid }) => pid),
    },
    log: digest?.log,
    settings: digest?.settings,
  };
}

function hostOf(spec: Spec, member: MemberSpec, host: Reachable): ReachedHost {
  const { service, listeners, disks } = host;
  const [disk, walDisk] = [disks[member.paths.data], disks[member.paths.walDir ?? ""]];
  return {
    state: "reached",
    ...(disk !== undefined && { disk: diskOf(disk, undefined) }),
    ...(walDisk !== undefined && walDisk.mount !== disk?.mount && { walDisk: diskOf(walDisk, undefined) }),
    hungDisk: hungDiskOf(host, member.paths),
    clockSkewMs: host.clockSkew,
    // An observation does not tell a process that runs from one that is paused.
    process: { state: runsNoProcess(host) ? "absent" : "unknown" },
    supervisor: { kind: restarters[placeOf(spec, member).kind], state: service.state, hold: service.hold, log: [] },
    listeners: listeners.map(({ port, pid, command }) => ({
      port,
      ...(pid !== undefined && { pid }),
      ...(command !== undefined && { command }),
    })),
    freePorts: host.freePorts,
  };
}

function nodeOf(member: MemberSpec, host: Reachable): NodeEvidence | undefined {
  const { unit } = member.paths;
  const { node, texts, staticPods, service } = host;
  if (node === undefined) return undefined;
  const text = texts[unit];
  return {
    manifest: node.manifest,
    // kubelet has another parser, and a pod that runs shows that it has accepted the text.
    syntaxError: service.state === "running" ? undefined : syntaxErrorIn(text ?? ""),
    hasKubelet: node.hasKubelet,
    controlPlane: node.controlPlane.map(({ program, manifest }) => ({ program, manifest })),
    copies: [...manifestCopies(unit, text, staticPods), ...node.manifestCopies],
    dataInContainer: startOf(member, host)?.dataInContainer,
    apiServerFault: node.apiServer.ready === "no" ? node.apiServer.why : undefined,
  };
}
