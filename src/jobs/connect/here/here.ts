/** The clusters of this machine, for a command that names none, and the connection to the one that is chosen. */
import { connectionTo, type ConnectionRequest } from "../../../cluster-file/connection-to.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { WorkloadMember } from "../../../cluster-file/workload.ts";
import { urlsFromOwnHost } from "../../../engine/observe/settings/routes.ts";
import { urlText } from "../../../engine/observe/settings/urls.ts";
import { isRunByUnit } from "../discovery/containers/in-unit.ts";
import { onItsHost } from "../discovery/member-certificates.ts";
import { withOthers } from "../machines/with-others.ts";
import { containersHere } from "../workload/find-workload.ts";
import { passedOverText } from "../workload/passed-over.ts";
import type { FoundHere } from "./find-here.ts";
import { obstacleToRepair } from "./obstacle.ts";
import { memberHere, membersHere, requestFor, usualEndpoint } from "./search.ts";
import { rootNote, settingsNote, titleOfFound } from "./titles.ts";

export interface Choice {
  /** In a sentence. */
  readonly title: string;
  /** What chooses it on a command line. */
  readonly flags: {
    readonly here?: string;
    readonly container?: readonly string[];
    readonly endpoints?: readonly string[];
  };
  readonly words: readonly string[];
  readonly member?: FoundHere;
  /** That of containers, which their search has made. */
  readonly connection?: Connection;
  /** What could not be read, as clauses. */
  readonly notes: readonly string[];
}

export interface Search {
  readonly choices: readonly Choice[];
  /** What could not be searched, as clauses. */
  readonly unread: readonly string[];
  /** The containers that were not taken for etcd, as clauses. */
  readonly passedOver?: string | undefined;
}

function ofMember(member: FoundHere): Choice {
  return {
    title: titleOfFound(member),
    flags: { here: member.id },
    words: ["--here", member.id],
    member,
    notes: [settingsNote(member), rootNote(member)].filter((note) => note !== undefined),
  };
}

function ofContainers(connection: Connection): Choice {
  const { words = [], workload, name } = connection;
  const container = words.filter((_, index) => words[index - 1] === "--container");
  return { title: workload?.title ?? name, flags: { container }, words, connection, notes: [] };
}

/**
 * @param id as in `FoundHere`; only that one is looked for
 * @throws QuorateError E_USAGE, E_ADOPT_NONE, E_ADOPT_SEVERAL
 */
export async function clustersHere(env: NodeJS.ProcessEnv, id?: string): Promise<Search> {
  if (id !== undefined) return { choices: [ofMember(await memberHere(id))], unread: [] };
  const [members, { connections, passedOver, failures }] = await Promise.all([membersHere(), containersHere({ env })]);
  const isOfUnit = ({ place }: WorkloadMember): boolean =>
    place.kind === "engine" && members.some(({ member }) => isRunByUnit(member, place.container));
  const withoutUnit = connections.filter(({ workload }) => workload?.members.some(isOfUnit) !== true);
  return {
    choices: [...members.map(ofMember), ...withoutUnit.map(ofContainers)],
    passedOver: passedOverText(passedOver),
    unread: failures.map(({ message }) => `containers were not searched: ${message}`),
  };
}

export async function atUsualPort(): Promise<Choice | undefined> {
  const endpoints = (await usualEndpoint())?.endpoints;
  if (endpoints === undefined) return undefined;
  return { title: "etcd's usual port", flags: { endpoints }, words: ["--endpoints", ...endpoints], notes: [] };
}

export function offerOf({ title, words, member: found }: Choice): Offer {
  if (found === undefined) return { title, words };
  const { data, flags } = found.member;
  // Without the flag, a URL would be etcd's default, and the flags may only be unknown.
  const [url] = flags["listen-client-urls"] === undefined ? [] : urlsFromOwnHost(onItsHost(found), "client");
  const isOwnData = data.kind === "member" && flags["data-dir"] !== undefined;
  const ids = isOwnData ? { clusterId: data.clusterId, memberId: data.memberId } : {};
  return { title, words, url: url && urlText(url), ...ids };
}

export interface Offer {
  readonly title: string;
  readonly words: readonly string[];
  readonly url?: string | undefined;
  /** From the member's data, where that can be read. */
  readonly clusterId?: string | undefined;
  readonly memberId?: string | undefined;
}

/**
 * @param given what the caller says, which wins over a member's own files. It is asked only for a member
 * @throws QuorateError E_DISCOVERY
 */
export async function connectionToChoice(
  { member, connection, flags, words }: Choice,
  env: NodeJS.ProcessEnv,
  given: () => Promise<Partial<ConnectionRequest>>,
): Promise<Connection> {
  if (connection !== undefined) return withOthers(connection);
  if (member === undefined) return { ...connectionTo({ endpoints: flags.endpoints ?? [] }), words };
  const isOwned = member.runner === "k3s" || member.runner === "rke2";
  const obstacle = obstacleToRepair(member);
  return {
    ...connectionTo({ ...(await requestFor(member, env)), ...(await given()) }),
    ...((obstacle === "root" || (isOwned && !member.observed.root)) && { sudo: "needs" }),
    here: member.id,
    platform: isOwned ? member.runner : undefined,
    canRepair: obstacle === undefined,
  };
}
