/** The cluster of this machine, for a command line that names none, or names it with `--here`. */
import { existsSync } from "node:fs";
import { QuorateError } from "../../base/errors/errors.js";
import type { Connection } from "../../cluster-file/connection.js";
import type { WorkloadMember } from "../../cluster-file/workload.js";
import { memberHere, membersHere, usualEndpoint } from "../../jobs/connect/here/search.js";
import { containersHere } from "../../jobs/connect/workload/find-workload.js";
import { isRunByUnit } from "../../jobs/connect/discovery/containers/in-unit.js";
import { urlText } from "../../engine/observe/settings/urls.js";
import { urlsFromOwnHost } from "../../engine/observe/settings/routes.js";
import { onItsHost } from "../../jobs/connect/discovery/member-certificates.js";
import type { FoundHere } from "../../jobs/connect/here/find-here.js";
import { rootNote, settingsNote, titleOfFound } from "../../jobs/connect/here/titles.js";
import type { AccessFlags } from "../connection/flags.js";
import type { Session } from "../session.js";
import { several, type Offer } from "./several.js";
import { passedOverText } from "../../jobs/connect/workload/passed-over.js";

export interface Choice {
  /** In a sentence. */
  readonly title: string;
  /** What chooses it on a command line. */
  readonly flags: AccessFlags;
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

/** A run searches once, whichever of its sessions asks. */
const searches = new WeakMap<Session["terminal"], Promise<Search>>();

/** With `--here`, only for that one. @throws QuorateError E_USAGE, E_ADOPT_NONE, E_ADOPT_SEVERAL */
export function searchHere({ access: { here }, terminal }: Session): Promise<Search> {
  if (terminal.findsHere !== true)
    throw new QuorateError("E_USAGE", "QUORATE_FIND=off keeps quorate from looking for etcd on this machine", {
      next: "unset it, or name the cluster in another way",
    });
  const named = async (id: string): Promise<Search> => ({ choices: [ofMember(await memberHere(id))], unread: [] });
  const found = searches.get(terminal) ?? (here === undefined ? search(terminal.env) : named(here));
  searches.set(terminal, found);
  return found;
}

/** @throws QuorateError E_NO_FILE when there is none; E_ADOPT_SEVERAL when there are several; as `searchHere` */
export async function chooseHere(session: Session): Promise<Choice> {
  const { choices, unread, passedOver } = await searchHere(session);
  if (choices.length > 1) throw several(choices.map(offerOf));
  if (choices[0] !== undefined) return choices[0];
  const choice = await atUsualPort();
  if (choice === undefined) throw none(session.file, unread.concat(passedOver ?? []));
  return { ...choice, notes: unread };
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

async function search(env: NodeJS.ProcessEnv): Promise<Search> {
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

async function atUsualPort(): Promise<Choice | undefined> {
  const endpoints = (await usualEndpoint())?.endpoints;
  if (endpoints === undefined) return undefined;
  return { title: "etcd's usual port", flags: { endpoints }, words: ["--endpoints", ...endpoints], notes: [] };
}

function offerOf({ title, words, member: found }: Choice): Offer {
  if (found === undefined) return { title, words };
  const { data, flags } = found.member;
  // Without the flag, a URL would be etcd's default, and the flags may only be unknown.
  const [url] = flags["listen-client-urls"] === undefined ? [] : urlsFromOwnHost(onItsHost(found), "client");
  const isOwnData = data.kind === "member" && flags["data-dir"] !== undefined;
  const ids = isOwnData ? { clusterId: data.clusterId, memberId: data.memberId } : {};
  return { title, words, url: url && urlText(url), ...ids };
}

function none(file: string, unread: readonly string[]): QuorateError {
  const isRoot = process.getuid?.() === 0;
  const mayHide = !isRoot && ["/etc/kubernetes", "/var/lib/rancher"].some((path) => existsSync(path));
  const ways = "name a running etcd with --endpoints, pods with --kube, or a cluster file with --file";
  return new QuorateError("E_NO_FILE", `there is no file ${file}, and no etcd was found on this machine`, {
    where: file,
    found: unread.length === 0 ? undefined : unread.join("; "),
    next: mayHide
      ? `only root can read the files of Kubernetes here, so try sudo; or ${ways}`
      : `${ways}; \`quorate init\` writes one`,
  });
}
