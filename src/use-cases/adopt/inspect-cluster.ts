/** Reads a cluster that quorate did not create: the named hosts, then those of other members. Changes nothing. */
import { EtcdError } from "../../adapters/etcd/cluster.js";
import { QuorateError, QuorateErrors } from "../../base/errors/errors.js";
import type { Draft } from "../../cluster-file/draft.js";
import { fileContextOf, type ReadOptions } from "../../cluster-file/file-context.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { World } from "../../world/world.js";
import { nameOf, type DiscoveredMember, type InspectedMember } from "./discovered-member.js";
import { readHost } from "./read-host.js";
import { listingOf, unnamed } from "./member-list.js";
import type { Target } from "./target.js";
import { suppliedFiles, trustNeeded, type OwnTrust } from "./trust.js";
import { askAt, urlText } from "./urls.js";
import { resolveSpec } from "../../cluster-file/resolve/resolve.js";

export interface InspectionRequest {
  readonly name: string;
  readonly targets: readonly Target[];
  /** systemd unit that the operator named, the same on every host. */
  readonly unit: string | undefined;
  readonly ssh: NonNullable<Draft["ssh"]>;
  readonly trust: OwnTrust | undefined;
  readonly reading: ReadOptions;
  readonly open: (spec: Spec) => Promise<World>;
  /** Called for each host that is read although the operator did not name it. */
  readonly warn: (line: string) => void;
}

/** Timeout of each request to a member, in milliseconds. */
const deadline = 5_000;

/** @throws QuorateError or QuorateErrors E_ADOPT_*, E_NOT_SERVING, or the errors of hosts that cannot be reached */
export async function inspectCluster(request: InspectionRequest): Promise<InspectedMember[]> {
  const named = await ask(request, request.targets);
  const others = unnamed(listingOf(named), named);
  if (others.length === 0) return named;
  for (const { name, address } of others)
    request.warn(`${name} is on the member list but was not named; reading its host too (${address ?? "no address"})`);
  const lost = others.find(({ address }) => address === undefined);
  if (lost !== undefined) throw incomplete(lost.name, "it has no address that others can dial");
  const { user, port } = request.targets[0] ?? {};
  const targets = others.map(({ address = "" }): Target => ({ host: address, user, port }));
  try {
    const all = [...named, ...(await ask(request, targets))];
    const still = unnamed(listingOf(all), all);
    if (still.length === 0) return all;
    throw incomplete(still.map(({ name }) => name).join(", "), "no host that was read is this member's");
  } catch (error) {
    const first = error instanceof QuorateErrors ? error.problems[0] : error;
    if (!(first instanceof QuorateError) || first.code.startsWith("E_ADOPT_")) throw error;
    throw incomplete(others.map(({ name }) => name).join(", "), `${first.code}: ${first.message}`);
  }
}

const incomplete = (name: string, why: string): QuorateError =>
  new QuorateError("E_ADOPT_INCOMPLETE", `the cluster has a member that could not be read: ${name}; ${why}`, {
    where: name,
    expected: "every member, since one file describes them all",
    next: "name its host as ssh knows it, or remove the member from the cluster if it is gone for good",
  });

/** Reads all hosts in parallel, and then all members in parallel. */
async function ask(request: InspectionRequest, targets: readonly Target[]): Promise<InspectedMember[]> {
  const world = await request.open(provisionalSpec(request, targets));
  try {
    const found = await together(targets, (target) => readHost(world.host(placeOf(target)), target, request.unit));
    return await together(found, (each) => askMember(world, each, request.trust));
  } finally {
    await world.close();
  }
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

async function askMember(world: World, found: DiscoveredMember, trust: OwnTrust | undefined): Promise<InspectedMember> {
  const url = askAt(found);
  const name = nameOf(found);
  const where = found.target.host;
  if (found.process === undefined)
    throw new QuorateError("E_NOT_SERVING", `etcd does not run on ${where}`, {
      where,
      next: "start it; a cluster is adopted when all its members serve",
    });
  if (url === undefined)
    throw new QuorateError("E_ADOPT_LAYOUT", `${name} listens on no address that others can dial`, {
      where,
      next: "set --listen-client-urls and --advertise-client-urls to an address that others can reach",
    });
  if (url.scheme === "https" && trust === undefined) throw trustNeeded(where);
  try {
    const member = world.cluster.member(urlText(url));
    const [status, listing, alarms] = await Promise.all([
      member.status(deadline),
      member.memberList(deadline),
      member.alarms(deadline),
    ]);
    return { ...found, status, listing, alarms };
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error;
    throw new QuorateError(
      error.kind === "tls" ? "E_ADOPT_TRUST" : "E_NOT_SERVING",
      `${urlText(url)} did not answer: ${error.message}`,
      { where, cause: error },
    );
  }
}

/** Name of a host until its member is known. */
const placeOf = ({ host, port }: Target): string => (port === undefined ? host : `${host}:${port}`);

/** A temporary spec for connecting to hosts whose members are not known yet. It is not validated and never stored. */
function provisionalSpec({ name, ssh, trust, reading }: InspectionRequest, targets: readonly Target[]): Spec {
  const members = targets.map((target) => ({
    name: placeOf(target),
    address: target.host,
    ssh: {
      host: target.host,
      ...(target.user !== undefined && { user: target.user }),
      ...(target.port !== undefined && { port: String(target.port) }),
    },
  }));
  const tls = trust === undefined ? "off" : suppliedFiles(trust);
  return resolveSpec({ name, members, ssh, tls }, fileContextOf(reading)).spec;
}
