/** Reads a host that is in no cluster file yet. Each round trip reads the files that the previous ones refer to. */
import { posix } from "node:path";
import { QuorateError } from "../../../base/errors/errors.ts";
import { versionOfImage } from "../../../base/versions/image.ts";
import type { EtcdRunners, Host, HostQuestion, PathStat, Reachable } from "../../../adapters/host/host.ts";
import { dataFolderOf, walFolderOf, type DiscoveredMember, type Reading, type Chosen } from "./discovered-member.ts";
import type { Flags } from "../../../engine/observe/flags.ts";
import { readingOf } from "./reading.ts";
import { specifierFiles } from "./stopped-unit.ts";
import type { Target } from "./target.ts";
import { manifestCopies } from "../../../engine/observe/static-pod.ts";
import { stoppedManifest } from "../../../adapters/host/places/supervisors.ts";
import { kubeadmPaths } from "../../../cluster-file/kubeadm.ts";
import { isThrowAwayUnit } from "../../../cluster-file/throw-away-unit.ts";
import { isStaticPod, k3sData, kubeadmCertificates, stillWorks } from "./pods.ts";
import { startIn } from "../../../engine/observe/member-start.ts";
import { choose } from "./choose-etcd.ts";
import { containerInUnit, type InUnit } from "./containers/in-unit.ts";
import { definitionOn, type DefinitionTexts } from "./definitions.ts";
import { findRunners } from "./runners.ts";
import { layoutOf } from "./layout.ts";
import { needsLog, readLoggedStart } from "./log-source.ts";
import { certificatePathsOf } from "../../../engine/observe/settings/credentials.ts";
import type { LoggedStart } from "../../../engine/observe/settings/reading.ts";
import { settingsOf } from "../../../engine/observe/settings/values.ts";

/** Limit on further round trips. The longest chain: unit, environment file, script, log, configuration, certificates. */
const mostRounds = 9;

const manifestPath = kubeadmPaths.manifest;
/** Read in the first round trip, since most clusters have one of them. */
const wellKnown = [
  manifestPath,
  stoppedManifest(manifestPath),
  "/etc/etcd.env",
  "/etc/default/etcd",
  "/etc/etcd/etcd.env",
  "/etc/etcd/etcd.conf",
];

const certificateFlags = ["cert-file", "trusted-ca-file", "peer-cert-file", "peer-trusted-ca-file"];
const keyFlags = ["key-file", "peer-key-file"];

/**
 * Never reads a key: only certificates are read from certificate files, and only owner and mode of key files.
 * @param unit named by the operator; undefined: the only etcd that runs, or else the unit `etcd`
 * @param usual the unit of other members, which replaces `etcd` as the default
 * @throws QuorateError E_ADOPT_NONE, E_ADOPT_SEVERAL, E_ADOPT_KEEPER, E_NOT_ROOT, or the error of a host that cannot be reached
 */
export async function readHost(
  host: Host,
  target: Target,
  unit: string | undefined,
  usual = "etcd",
): Promise<DiscoveredMember> {
  const search: Search = { unit: unit ?? usual, choose: (observed) => choose(target.host, observed, unit, usual) };
  const { member } = await searchHost(host, target, search);
  // The script that starts a container may have etcd's name, and its unit etcd's variables.
  if (member.supervisor.kind === "unit" && member.process === undefined && member.written !== undefined)
    await refuseContainer(host, target, { ...search, runners: await findRunners(host) }, member.supervisor.name);
  // An operator may give its certificates the same names.
  const isOfCluster = member.process !== undefined && !isStaticPod(member.process);
  return isOfCluster || kubeadmCertificates(member) === undefined ? member : withNode(host, member);
}

async function refuseContainer(host: Host, target: Target, search: Search, unit: string): Promise<void> {
  if (search.runners?.engineUnits?.includes(unit) !== true) return;
  if ((await searchHost(host, target, search)).member.container === undefined) return;
  const message = `unit ${unit} runs etcd in a container: its paths are not the host's`;
  throw new QuorateError("E_ADOPT_KEEPER", message, { where: target.host, next: stillWorks });
}

/** Observes the member once more, as the static pod that it is. */
async function withNode(host: Host, member: DiscoveredMember): Promise<DiscoveredMember> {
  const { supervisor, flags } = member;
  if (supervisor.kind !== "static-pod") return member;
  const { path } = supervisor;
  const login = posix.join(kubeadmCertificates(member) ?? "/", "healthcheck-client.crt");
  const { node, texts, stats, staticPods } = await observeBare(
    host,
    { unit: "etcd" },
    {
      ...questionsFor(member),
      stats: [login],
      service: { kind: "static-pod", unit: "etcd", unitPath: path },
    },
  );
  if (node === undefined || stats[login] === undefined || dataFolderOf(flags) === undefined) return member;
  const copies = [...manifestCopies(path, texts[path], staticPods), ...node.manifestCopies];
  return { ...member, node, imageVersion: startIn(texts[path] ?? "").version, manifestCopies: copies };
}

/** A manifest that quorate has stopped counts as if it were in kubelet's folder. */
function withStoppedManifest(observed: Reachable, earlier: string | undefined): Reachable {
  const stopped = observed.texts[stoppedManifest(manifestPath)] ?? earlier;
  if (stopped === undefined || observed.staticPods?.[manifestPath] !== undefined) return observed;
  const pod = { [manifestPath]: stopped };
  return { ...observed, texts: { ...observed.texts, ...pod }, staticPods: { ...observed.staticPods, ...pod } };
}

/** How the member is found in the observations of its host. */
export interface Search {
  /** The unit that is observed even if no etcd runs in it. */
  readonly unit: string;
  /** What only root can read is then left out. */
  readonly mayLackRoot?: boolean;
  /** With these, a unit that runs a container is read as that container. */
  readonly runners?: EtcdRunners;
  choose(observed: Reachable): Chosen;
  /** What else to ask when the member is known. */
  more?(chosen: Chosen, flags: Flags): Partial<HostQuestion>;
}

const firstQuestion: Partial<HostQuestion> = { texts: wellKnown, stats: [k3sData] };

/** The observation with which a search begins. @throws QuorateError E_NOT_ROOT, or the error of the host */
export const observeFirst = async (
  host: Host,
  search: Pick<Search, "unit" | "mayLackRoot">,
  stats: readonly string[],
): Promise<Reachable> => withStoppedManifest(await observeBare(host, search, { ...firstQuestion, stats }), undefined);

/** @returns also the last observation @throws as `readHost`, and the errors of `search.choose` */
export async function searchHost(
  host: Host,
  target: Target,
  search: Search,
): Promise<{ member: DiscoveredMember; observed: Reachable; definition: DefinitionTexts }> {
  const texts: Record<string, string> = {};
  const stats: Record<string, PathStat> = {};
  const certificates: Record<string, string> = {};
  const asked = new Set<string>();
  let ask = firstQuestion;
  let log: { readonly start: LoggedStart | undefined } | undefined;
  for (let round = 0; ; round += 1) {
    const observed = withStoppedManifest(await observeBare(host, search, ask), texts[stoppedManifest(manifestPath)]);
    Object.assign(texts, observed.texts);
    Object.assign(stats, observed.stats);
    Object.assign(certificates, observed.certificates);
    const { supervisor, process: own } = search.choose(observed);
    const inUnitWith = (some: DefinitionTexts["texts"]): InUnit | undefined =>
      own === undefined && search.runners ? containerInUnit(supervisor, some, search.runners, observed) : undefined;
    const inUnit = inUnitWith(texts);
    const process = own ?? inUnit?.process;
    const read = (logged: LoggedStart | undefined): Reading =>
      readingOf({ supervisor, process }, { texts, inUnit, logged });
    const isAnswered = (one: Reading): boolean => pathsIn(questionsFor(one)).every((path) => asked.has(path));
    let reading = read(log?.start);
    if (isAnswered(reading) && log === undefined && needsLog({ supervisor, process, ...reading })) {
      log = { start: await readLoggedStart(host, { supervisor, process, ...reading }) };
      reading = read(log.start);
    } else if (process === undefined && ask.data === dataFolderOf(reading.flags) && wasMoved(reading, observed)) {
      log = { start: undefined };
      reading = read(undefined);
    }
    const next = questionsFor(reading);
    if ((isAnswered(reading) && [undefined, ask.data].includes(next.data)) || round === mostRounds) {
      const { arch, machineId, clockSkew, data, dataOwners = [] } = observed;
      const folders = realPathsIn(observed);
      const found = { target, supervisor, process, ...reading, stats, certificates, data, folders, clockSkew };
      const definition: DefinitionTexts = { texts, read: (some) => definitionOn(supervisor, some, inUnitWith(some)) };
      return { member: { ...found, layout: layoutOf(found), arch, machineId, dataOwners }, observed, definition };
    }
    for (const path of pathsIn(next)) asked.add(path);
    ask = { ...next, ...search.more?.({ supervisor, process }, reading.flags) };
  }
}

const pathsIn = ({ texts = [], stats = [], certificates = [] }: Partial<HostQuestion>): string[] => [
  ...texts,
  ...stats,
  ...certificates,
];

/** Its settings name another directory than its last start has used, and that one has no data any more. */
const wasMoved = ({ moved }: Reading, { data }: Reachable): boolean =>
  moved !== undefined && ["absent", "empty"].includes(data.kind);

/** A link to nothing stands for its target, which etcd will create. */
function realPathsIn({ disks, stats }: Reachable): Record<string, string> {
  const entries = Object.entries(disks).map(([path, { real, existing }]): [string, string] => {
    const target = existing === undefined ? undefined : stats[path]?.target;
    return [path, target === undefined ? real : posix.resolve(posix.dirname(real), target)];
  });
  return Object.fromEntries(entries);
}

function questionsFor(reading: Reading): Partial<HostQuestion> {
  const { flags, sources, scripts } = reading;
  const paths = (names: readonly string[]): string[] => [...new Set(names.flatMap((name) => absolute(flags, name)))];
  const [data, wal] = [dataFolderOf(flags), walFolderOf(flags)];
  const folders = [data, wal].filter((path) => path !== undefined);
  const forCredentials = certificatePathsOf({ ...reading, settings: settingsOf(flags) }, "client");
  return {
    texts: [...new Set([...sources, ...(scripts?.paths ?? []), ...Object.values(specifierFiles)])].filter(isPlainPath),
    certificates: [...new Set([...paths(certificateFlags), ...forCredentials.filter(isPlainPath)])],
    stats: [...paths([...certificateFlags, ...keyFlags]), ...folders.filter(isPlainPath)],
    ...(data !== undefined && isPlainPath(data) && { data }),
    ...(wal !== undefined && isPlainPath(wal) && { wal }),
  };
}

const absolute = (flags: Flags, name: string): string[] => {
  const path = flags[name]?.value;
  return path !== undefined && isPlainPath(path) ? [path] : [];
};

/** Whether the path can be sent to a host. describe.ts reports a data directory that cannot. */
export const isPlainPath = (path: string): boolean =>
  path.startsWith("/") && !path.endsWith("/") && posix.normalize(path) === path && /^\P{Cc}+$/u.test(path);

/** @returns undefined when the binary is unknown, is not on the host itself, or does not run */
export async function readBinaryVersion(
  host: Host,
  { supervisor, binary: path }: Pick<DiscoveredMember, "supervisor" | "binary">,
): Promise<string | undefined> {
  if (supervisor.kind !== "unit" || path === undefined || !isPlainPath(path)) return undefined;
  return (await observeBare(host, { unit: supervisor.name }, { binary: { path, user: supervisor.fact.user } }))
    .binaryVersion;
}

/** A package may have replaced the program of a running member. A log is no witness of that. */
export async function readNextVersion(host: Host, member: DiscoveredMember): Promise<string | undefined> {
  const { supervisor, nextBinary, nextImage } = member;
  return versionOfImage(nextImage ?? "") ?? readBinaryVersion(host, { supervisor, binary: nextBinary });
}

/** Observes a host that is in no cluster file. @throws QuorateError E_NOT_ROOT, or the error of the host */
export async function observeBare(
  host: Host,
  { unit: name, mayLackRoot = false }: Pick<Search, "unit" | "mayLackRoot">,
  ask: Partial<HostQuestion>,
): Promise<Reachable> {
  const observed = await host.observe({
    service: { kind: "systemd", unit: name, unitPath: `/etc/systemd/system/${name}.service` },
    user: "etcd",
    texts: [],
    stats: [],
    digests: [],
    releases: [],
    data: "/var/lib/etcd",
    wal: undefined,
    state: "/var/lib/quorate",
    ports: [],
    program: "etcd",
    ...ask,
  });
  if (observed.reach === "unreachable") throw observed.error;
  if (!observed.root && !mayLackRoot)
    throw new QuorateError(
      "E_NOT_ROOT",
      `commands on ${host.name} do not run as root, and only root can read how etcd was started`,
      { where: host.name },
    );
  const processes = observed.processes?.filter(({ unit }) => !isThrowAwayUnit(unit));
  return processes === undefined ? observed : { ...observed, processes };
}
