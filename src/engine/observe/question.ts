/** Derives from the spec what to observe on one host. */
import { dirname, join } from "node:path";
import type { HostObservation, HostQuestion } from "../../adapters/host/host.ts";
import type { MachinePlace } from "../../cluster-file/place.ts";
import { sharedPathsToObserve } from "../../cluster-file/shared-paths.ts";
import type { MemberSpec, ServiceSpec, Spec } from "../../cluster-file/spec.ts";
import { machinePlaceOf } from "../../cluster-file/target.ts";
import { platformKeeps, platformOfCluster } from "../../platforms/of-cluster.ts";
import { bareQuestion } from "../../world/bare-question.ts";
import { newNodeFile } from "./new-node.ts";
import { restoreRecordPath, stagedPath } from "./restore-record.ts";
import { recoveryPath } from "./recovery-record.ts";
import { startIn, startOf } from "./member-start.ts";
import { stopsPath } from "./stop-record.ts";
import { variableFilesOf } from "./secret-variables.ts";

/** The cluster's own folder for certificates: the parent folder may be shared, such as /etc/kubernetes/ssl. */
export const trustRoot = (spec: Spec, member: MemberSpec): string => join(member.paths.certificates, spec.name);

/** The link to the set of certificates in use. @param folder contains the sets */
export const liveSet = (folder: string): string => join(folder, "live");

/** The certificate files of the set in use. Keys are only digested; their content stays on the host. */
export function trustPaths(
  spec: Spec,
  member: MemberSpec,
): {
  live: string;
  texts: Record<"ca" | "server" | "peer", string> & { peerCa?: string; healthcheck?: string; apiServer?: string };
  keys: string[];
  list: string;
} {
  const live = liveSet(trustRoot(spec, member));
  // Outside the sets, since all of them use the same CRL.
  const list = join(trustRoot(spec, member), "revoked.crl");
  const ofPlatform = platformOfCluster(spec).certificatesOf?.(member);
  if (ofPlatform !== undefined) {
    const { ca, server, peer, healthcheck, apiServer } = ofPlatform;
    const clients = { healthcheck: healthcheck.cert, apiServer: apiServer.cert };
    return {
      live,
      texts: { ca, server: server.cert, peer: peer.cert, ...clients },
      keys: [server.key, peer.key],
      list,
    };
  }
  return {
    live,
    texts: {
      ca: join(live, "ca.pem"),
      server: join(live, "server.pem"),
      peer: join(live, "peer.pem"),
      ...(spec.tls?.peerCa !== undefined && { peerCa: join(live, "peer-ca.pem") }),
    },
    keys: [join(live, "server-key.pem"), join(live, "peer-key.pem")],
    list,
  };
}

export const releasePath = (member: MemberSpec, version: string): string =>
  join(member.paths.binaries, `etcd-v${version}`);

/** The folders of a member's data: one, or two when its write-ahead log is elsewhere. */
export const dataFolders = ({ paths: { data, wal } }: MemberSpec): string[] =>
  wal === undefined ? [data] : [data, wal];

/** The link to the release in use, for people and their scripts. */
export const currentLink = (member: MemberSpec): string => join(member.paths.binaries, "current");

export const bootstrapPath = (member: MemberSpec): string => join(member.paths.state, "bootstrap.env");

/** The names of all runs that a host has taken part in, one per line. */
export const runsIndex = (member: MemberSpec): string => join(member.paths.state, "runs", "index");

export const journalPath = (member: MemberSpec, run: string): string =>
  join(dirname(runsIndex(member)), `${run}.jsonl`);

/** Copy of the unit that the running process was started with, kept so that a failed restart can be reverted. */
export const keptUnitPath = (member: MemberSpec): string => join(member.paths.state, "unit.before");

/** Client URLs in the operator's records and in the units on the member's host, except that of the cluster file. */
export function otherClientUrls(member: MemberSpec, host: HostObservation | undefined): readonly string[] {
  const reached = host?.reach === "reachable" ? host : undefined;
  const kept = reached?.texts[keptUnitPath(member)];
  const starts = [kept === undefined ? undefined : startIn(kept), startOf(member, reached)];
  const urls = starts.flatMap((start) => start?.flags["advertise-client-urls"]?.value.split(",") ?? []);
  return [...new Set([...urls, ...(member.earlierUrls ?? [])])].filter((url) => url !== member.client.url);
}

/** Only about the member's process and data. */
export function questionAbout(
  member: MemberSpec,
  service: Pick<ServiceSpec, "kind" | "user" | "group">,
  place?: MachinePlace,
): HostQuestion {
  const { paths } = member;
  const metricsPorts = (member.metrics ?? []).map((url) => Number(new URL(url).port));
  return {
    ...bareQuestion(member, service, place),
    ...(paths.dataEntries && { dataEntries: paths.dataEntries }),
    ...(paths.noteDirectories && { noteDirectories: paths.noteDirectories }),
    folders: dataFolders(member),
    ports: [...new Set([member.client.port, member.peer.port, ...metricsPorts])],
  };
}

export function questionFor(spec: Spec, member: MemberSpec, versions: readonly string[]): HostQuestion {
  const { paths } = member;
  const trust = trustPaths(spec, member);
  const variableFiles = variableFilesOf(spec, member).map(({ path }) => path);
  return {
    ...questionAbout(member, spec.service, machinePlaceOf(spec, member)),
    texts: [
      paths.unit,
      restoreRecordPath(member),
      stagedPath(member),
      recoveryPath(member),
      stopsPath(member),
      runsIndex(member),
      keptUnitPath(member),
      ...(platformOfCluster(spec).hasControlPlane === true ? [newNodeFile(member)] : []),
      ...(member.recordedUnit === undefined ? [] : [member.recordedUnit]),
      ...(spec.tls === undefined ? [] : Object.values(trust.texts)),
    ],
    stats: [
      ...dataFolders(member),
      paths.binaries,
      currentLink(member),
      paths.state,
      ...(spec.tls === undefined ? [] : [trustRoot(spec, member), trust.live, ...trust.keys]),
      ...sharedPathsToObserve(member),
      ...variableFiles,
    ],
    ...(!platformKeeps(spec, "settings") && { disks: [dirname(paths.unit)] }),
    ...(paths.caCopy !== undefined && { certificates: [paths.caCopy] }),
    digests: [...(spec.tls === undefined ? [] : [...trust.keys, trust.list]), ...variableFiles],
    releases: versions.map((version) => releasePath(member, version)),
    binaries: paths.binaries,
  };
}
