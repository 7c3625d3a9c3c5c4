/** The cluster of this machine, for a command line that names none, or names it with `--here`. */
import { existsSync } from "node:fs";
import { adviceWord } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { Connection } from "../../cluster-file/connection.js";
import { memberHere, membersHere, usualEndpoint } from "../../library/here/search.js";
import { containersHere } from "../../library/workloads/find-workload.js";
import type { FoundHere } from "../../use-cases/here/find-here.js";
import type { AccessFlags } from "../connection/flags.js";
import type { Session } from "../session.js";
import { rootNote, titleOfFound } from "./titles.js";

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

/** A run searches once, whichever of its sessions asks. */
const choices = new WeakMap<Session["terminal"], Promise<Choice>>();

/** @throws QuorateError E_NO_FILE when there is none; E_ADOPT_SEVERAL when there are several; E_USAGE, E_ADOPT_NONE */
export function chooseHere(session: Session): Promise<Choice> {
  const { here } = session.access;
  if (session.terminal.findsHere !== true)
    throw new QuorateError("E_USAGE", "QUORATE_FIND=off keeps quorate from looking for etcd on this machine", {
      next: "unset it, or name the cluster in another way",
    });
  const choice =
    choices.get(session.terminal) ?? (here === undefined ? search(session) : memberHere(here).then(ofMember));
  choices.set(session.terminal, choice);
  return choice;
}

function ofMember(member: FoundHere): Choice {
  const note = rootNote(member);
  return {
    title: titleOfFound(member),
    flags: { here: member.id },
    words: ["--here", member.id],
    member,
    notes: note === undefined ? [] : [note],
  };
}

function ofContainers(connection: Connection): Choice {
  const { words = [], workload, name } = connection;
  const container = words.filter((_, index) => words[index - 1] === "--container");
  return { title: workload?.title ?? name, flags: { container }, words, connection, notes: [] };
}

async function search({ terminal, file }: Session): Promise<Choice> {
  const [members, { connections, failures }] = await Promise.all([
    membersHere(),
    containersHere({ env: terminal.env }),
  ]);
  const all = [...members.map(ofMember), ...connections.map(ofContainers)];
  const unread = failures.map(({ message }) => `containers were not searched: ${message}`);
  if (all.length > 1) throw several(all);
  if (all[0] !== undefined) return all[0];
  const choice = await atUsualPort();
  if (choice === undefined) throw none(file, unread);
  return { ...choice, notes: unread };
}

async function atUsualPort(): Promise<Choice | undefined> {
  const endpoints = (await usualEndpoint())?.endpoints;
  if (endpoints === undefined) return undefined;
  return { title: "etcd's usual port", flags: { endpoints }, words: ["--endpoints", ...endpoints], notes: [] };
}

function several(all: readonly Choice[]): QuorateError {
  const offers = all.map(({ words, title }) => `\`${words.map(adviceWord).join(" ")}\` for ${title}`);
  return new QuorateError("E_ADOPT_SEVERAL", `${all.length} etcd were found on this machine`, {
    next: `choose with ${offers.join(", or ")}; or name their cluster file with --file`,
  });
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
