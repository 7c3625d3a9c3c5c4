/** Reads a cluster that quorate did not create: the named hosts, then those of other members. Changes nothing. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { adviceWord } from "../../base/errors/advice.ts";
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import type { Draft, DraftMember } from "../../cluster-file/draft.ts";
import { fileContextOf, type ReadOptions } from "../../cluster-file/file-context.ts";
import { resolveSpec } from "../../cluster-file/resolve/resolve.ts";
import { memberNamed, type Spec } from "../../cluster-file/spec.ts";
import { MemberFiles } from "../../data/salvage/member-files.ts";
import { askAt } from "../../engine/observe/settings/routes.ts";
import type { World } from "../../world/world.ts";
import {
  dataFolderOf,
  nameOf,
  walFolderOf,
  type AskedMember,
  type DiscoveredMember,
  type InspectedMember,
} from "../connect/discovery/discovered-member.ts";
import { kubeadmCertificates, podRefusal, stillWorks } from "../connect/discovery/pods.ts";
import { readListOnDisk } from "../connect/discovery/read-disk.ts";
import { readHost } from "../connect/discovery/read-host.ts";
import type { Target } from "../connect/discovery/target.ts";
import { askMember } from "./ask-member.ts";
import { areKubeadms, withoutFounders } from "./kubeadm.ts";
import { addressOf, listedName, listingOf, unread } from "./member-list.ts";
import { suppliedFiles, type OwnTrust } from "./trust.ts";

export interface InspectionRequest {
  readonly name: string;
  readonly targets: readonly Target[];
  /** systemd unit that the operator named, the same on every host. */
  readonly unit: string | undefined;
  /** Members whose hosts are not to be read, by name. */
  readonly gone?: readonly string[] | undefined;
  readonly ssh: NonNullable<Draft["ssh"]>;
  readonly trust: OwnTrust | undefined;
  readonly reading: ReadOptions;
  readonly open: (spec: Spec) => Promise<World>;
  /** Called for each host that is read although the operator did not name it. */
  readonly warn: (line: string) => void;
}

/**
 * Members may be stopped, have lost their data, or have no quorum.
 * @throws QuorateError or QuorateErrors E_ADOPT_*, E_USAGE, or the errors of hosts that cannot be reached
 */
export async function inspectCluster(request: InspectionRequest): Promise<InspectedMember[]> {
  let members = await ask(request, request.targets, []);
  const tried = new Set<string>();
  // A host that is read now may have a later member list than those before it.
  for (;;) {
    const listing = listingOf(members);
    const missing = unread(listing, members);
    const readable = request.ssh.use === "off" ? [] : missing;
    const others = readable.filter((entry) => request.gone?.includes(listedName(entry)) !== true);
    if (others.length === 0) {
      demandGone(request.gone ?? [], missing);
      return withVersions(members).map((member) => ({ ...member, listing }));
    }
    const again = others.filter((entry) => tried.has(listedName(entry)));
    if (again.length > 0) throw incomplete(again, "no host that was read is this member's");
    for (const entry of others) tried.add(listedName(entry));
    members = await askOthers(request, others, members);
  }
}

async function askOthers(
  request: InspectionRequest,
  others: readonly ListedMember[],
  known: readonly AskedMember[],
): Promise<AskedMember[]> {
  for (const entry of others) {
    const address = addressOf(entry) ?? "no address";
    request.warn(`${listedName(entry)} is on the member list but was not named; reading its host too (${address})`);
  }
  const lost = others.filter((entry) => addressOf(entry) === undefined);
  if (lost.length > 0) throw incomplete(lost, "it has no address that others can dial");
  const { user, port } = request.targets[0] ?? {};
  const targets = others.map((entry): Target => ({ host: addressOf(entry) ?? "", user, port }));
  try {
    return await ask(request, targets, known);
  } catch (error) {
    const problems: readonly unknown[] = error instanceof QuorateErrors ? error.problems : [error];
    const [first] = problems;
    if (!(first instanceof QuorateError) || first.code.startsWith("E_ADOPT_")) throw error;
    const failed = others.filter((_, index) => problems.some((one) => isAbout(one, targets[index])));
    throw incomplete(failed.length > 0 ? failed : others, `${first.code}: ${first.message}`);
  }
}

const isAbout = (problem: unknown, target: Target | undefined): boolean =>
  problem instanceof QuorateError && target !== undefined && problem.details.where === placeOf(target);

function incomplete(entries: readonly ListedMember[], why: string): QuorateError {
  const names = entries.map(listedName).join(", ");
  const gone = entries.map((entry) => `--gone ${adviceWord(listedName(entry))}`).join(" ");
  return new QuorateError("E_ADOPT_INCOMPLETE", `the cluster has a member that could not be read: ${names}; ${why}`, {
    where: names,
    expected: "every member, since one file describes them all",
    next: `name its host as ssh knows it; if that host is down or destroyed, add ${gone}`,
  });
}

function demandGone(gone: readonly string[], missing: readonly ListedMember[]): void {
  const names = missing.map(listedName);
  const wrong = gone.find((name) => !names.includes(name));
  if (wrong === undefined) return;
  throw new QuorateError(
    "E_USAGE",
    `--gone ${adviceWord(wrong)}: no such member is listed, or its host was named and read`,
    {
      expected: names.length === 0 ? "no --gone, since the host of every member was read" : names.join(" or "),
    },
  );
}

/** The binary of a member without data says nothing about the cluster, unless there is no other evidence. */
function withVersions(members: readonly AskedMember[]): Omit<InspectedMember, "listing">[] {
  const counts = ({ status, data }: AskedMember): boolean => status !== undefined || data.kind === "member";
  const usual = [...members.filter(counts), ...members].find(({ version }) => version !== undefined)?.version;
  if (usual === undefined)
    throw new QuorateError("E_ADOPT_LAYOUT", "no member answers, and no binary of etcd reports its version", {
      found: members.map((member) => `${nameOf(member)}: ${member.binary ?? "no binary"}`).join(", "),
      next: "on one host, reinstall the version of etcd that the cluster last ran, and make it executable for the unit's user",
    });
  return members.map((member) => {
    const version = (counts(member) ? member.version : undefined) ?? usual;
    return { ...member, version, isOwnVersion: version === member.version };
  });
}

/**
 * Reads all hosts in parallel, and then all members. Disks are read only while no member answers.
 * @returns the known members too
 */
async function ask(
  request: InspectionRequest,
  targets: readonly Target[],
  known: readonly AskedMember[],
): Promise<AskedMember[]> {
  const spec = provisionalSpec(request, targets);
  const world = await request.open(spec);
  const units = known.flatMap(({ supervisor }) => (supervisor.kind === "unit" ? [supervisor.name] : []));
  try {
    const found = await together(targets, async (target) =>
      demandAskable(await readHost(world.host(placeOf(target)), target, request.unit, units[0]), request),
    );
    const asked = await withLogin(request, found, world, (api) =>
      together(found, (member) => askMember(api, world.host(placeOf(member.target)), member, request.trust)),
    );
    const all = withoutFounders([...known, ...asked]);
    if (all.some(({ status }) => status !== undefined)) return all;
    const read = await together(all.slice(known.length), (member) => withListOnDisk(spec, world, member));
    return withoutFounders([...all.slice(0, known.length), ...read]);
  } finally {
    await world.close();
  }
}

/** Without certificates, the reason why a pod cannot be adopted comes before the request for them. */
function demandAskable(member: DiscoveredMember, { trust }: InspectionRequest): DiscoveredMember {
  const reason = trust === undefined && askAt(member)?.scheme === "https" ? podRefusal(member) : undefined;
  if (reason === undefined) return member;
  throw new QuorateError("E_ADOPT_KEEPER", reason, { where: member.target.host, next: stillWorks });
}

/** kubeadm's members are asked with the client certificate of their nodes. Its copy is removed again. */
function withLogin<T>(
  request: InspectionRequest,
  found: readonly DiscoveredMember[],
  world: World,
  work: (api: Pick<World, "cluster">) => Promise<T>,
): Promise<T> {
  if (!areKubeadms(found)) return work(world);
  return inWorkFolder(async (state) => {
    const members = found.map((member) => ({
      ...provisionalMember(member.target),
      paths: { certificates: kubeadmCertificates(member) },
    }));
    const draft: Draft = { name: request.name, hosts: "kubeadm", members, ssh: request.ssh, state };
    const api = await request.open(resolveSpec(draft, fileContextOf(request.reading)).spec);
    try {
      await api.authority.client();
      return await work(api);
    } finally {
      await api.close();
    }
  });
}

async function withListOnDisk(spec: Spec, world: World, member: AskedMember): Promise<AskedMember> {
  const data = dataFolderOf(member.flags);
  if (data === undefined || member.isFounder === true || member.data.kind === "absent" || member.data.kind === "empty")
    return member;
  const place = memberNamed(spec, placeOf(member.target));
  const paths = { ...place.paths, data, walDir: walFolderOf(member.flags) };
  const list = await readListOnDisk(new MemberFiles(world.host(place.name), { ...place, paths }));
  if (list === undefined) return member;
  const clusterId = member.data.kind === "member" ? member.data.clusterId : "";
  return { ...member, ownList: { clusterId, members: list.members }, reached: list.index };
}

/** @throws QuorateErrors with every failure */
async function together<T, R>(list: readonly T[], work: (one: T) => Promise<R>): Promise<R[]> {
  const outcomes = await Promise.allSettled(list.map(work));
  const problems = outcomes.flatMap((outcome) => {
    if (outcome.status === "fulfilled") return [];
    const reason: unknown = outcome.reason;
    if (reason instanceof QuorateErrors) return reason.problems;
    if (reason instanceof QuorateError) return [reason];
    throw reason;
  });
  if (problems.length > 0) throw new QuorateErrors(problems);
  return outcomes.flatMap((outcome) => (outcome.status === "fulfilled" ? [outcome.value] : []));
}

/** Name of a host until its member is known. */
const placeOf = ({ host, port }: Target): string => (port === undefined ? host : `${host}:${port}`);

const provisionalMember = (target: Target): DraftMember => ({
  name: placeOf(target),
  address: target.host,
  ssh: {
    host: target.host,
    ...(target.machine !== undefined && { machine: target.machine }),
    ...(target.user !== undefined && { user: target.user }),
    ...(target.port !== undefined && { port: String(target.port) }),
  },
});

/** A temporary spec for connecting to hosts whose members are not known yet. It is not validated and never stored. */
function provisionalSpec({ name, ssh, trust, reading }: InspectionRequest, targets: readonly Target[]): Spec {
  const members = targets.map(provisionalMember);
  const tls = trust === undefined ? "off" : suppliedFiles(trust);
  return resolveSpec({ name, members, ssh, tls }, fileContextOf(reading)).spec;
}
