/** Observes one listed client by steps: how it runs, the scripts that start it, and then the files and endpoints that it names. */
import type {
  ApiServerFact,
  ClientFile,
  ClientProcess,
  ClientTlsPaths,
  Host,
  HostText,
} from "../../../adapters/host/host.ts";
import { QuorateError, invariant } from "../../../base/errors/errors.ts";
import { digestOf } from "../../../base/files/digest.ts";
import { hasNotice } from "../../../base/files/notice.ts";
import { isApiServer, type ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import type { HostSite } from "../../../world/upkeep-world.ts";
import type { ListedClients, World } from "../../../world/world.ts";
import { equal } from "../facts.ts";
import type { SeenClient, SeenTls, UnseenClient } from "./client-observation.ts";
import {
  definitionOfClient,
  deliveredFlagsIn,
  tlsPathsOnHost,
  type ClientDefinition,
  type ClientObstacle,
} from "./client-settings.ts";
import { posix } from "node:path";
import { everyone } from "../../../cluster-file/spec.ts";
import { readScripts } from "../start-script.ts";
import { commandsOfRestart, textsOfUnit } from "./unit-start.ts";
import { askNetwork, withMemberIds } from "./client-network.ts";
import { tlsParts } from "./etcd-flags.ts";

/** Milliseconds for which a process must have run. An API server without etcd exits after 20 s. */
const provenAfterMs = { silentApiServer: 25_000, unit: 3_000 };
/** Milliseconds within which an API server becomes ready, if it ever does. */
export const longestStartMs = 150_000;
const crashLoopRestarts = 3;
/** The kernel counts a process's start in hundredths of a second. */
const clockErrorMs = 30;

export function listedClientsOf({ clients }: World): ListedClients {
  invariant(clients !== undefined, "the world has the hosts of the listed clients");
  return clients;
}

/** @throws QuorateError E_HOST_*, E_SSH_* */
export async function readClientProcess(client: ListedClient, { spec, world }: HostSite): Promise<ClientProcess> {
  const answers: ClientProcess[] = [];
  const memberUnits = [...new Set(everyone(spec).map(({ unit }) => unit))];
  const host = listedClientsOf(world).hostOf(client);
  await host.act([{ do: "observe-client", client, memberUnits, answer: (found) => answers.push(found) }]);
  invariant(answers[0] !== undefined, "a command that has succeeded has answered");
  return answers[0];
}

/** @param memberUrls with these, the host also resolves and asks its endpoints. A wait for the client leaves that out. */
export async function observeClient(
  client: ListedClient,
  site: HostSite,
  memberUrls?: readonly string[],
): Promise<SeenClient | UnseenClient> {
  try {
    return await see(client, site, memberUrls);
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    return { state: "unknown", why: error.about(client.name) };
  }
}

/** For a wait. What its host has found earlier about names and endpoints still counts. */
export async function observeClientAgain(
  client: ListedClient,
  site: HostSite,
  earlier: SeenClient | undefined,
): Promise<SeenClient | UnseenClient> {
  const seen = await observeClient(client, site);
  if (seen.state === "unknown" || earlier === undefined) return seen;
  const { endpoints = [] } = seen.loaded ?? seen.flags ?? {};
  const replies = Object.entries(earlier.replies).filter(([url]) => endpoints.includes(url));
  return { ...seen, ...withMemberIds(Object.fromEntries(replies)), addresses: earlier.addresses };
}

type Files = Readonly<Record<string, ClientFile>>;

/** Bytes, as for the files of a member's unit. */
const mostTextBytes = 262_144;

async function readText(host: Host, path: string): Promise<string> {
  let text = "";
  await host.act([{ do: "read-file", path, firstBytes: mostTextBytes, answer: (found) => (text = found) }]);
  return text;
}

async function scriptsOf(client: ListedClient, { unit }: ClientProcess, host: Host): Promise<HostText[]> {
  if (unit === undefined) return [];
  const commands = commandsOfRestart(client, textsOfUnit(unit, []));
  const read = async (word: string): Promise<string | undefined> =>
    word.startsWith("/") ? readText(host, posix.resolve(word)) : undefined;
  return [...(await readScripts(commands, read))].map(([path, text]) => ({ path, text }));
}

async function see(
  client: ListedClient,
  site: HostSite,
  memberUrls: readonly string[] | undefined,
): Promise<SeenClient> {
  const { spec, world } = site;
  const host = listedClientsOf(world).hostOf(client);
  const { settings, ca, cert, key } = client.paths;
  const [process, text, logsInput] = await Promise.all([
    readClientProcess(client, site),
    readText(host, settings),
    host.logsInput?.(),
  ]);
  const scripts = await scriptsOf(client, process, host);
  const flags = deliveredFlagsIn(client, text);
  const written = definitionOfClient({ client, process, scripts, delivered: flags, hasTls: spec.tls !== undefined });
  const tls = tlsPathsOnHost(process, written.loaded ?? written.flags);
  const { files: unitFiles = [], environmentTexts = [] } = process.unit ?? {};
  const sources = [...unitFiles, ...environmentTexts, ...scripts].map(({ path }) => posix.resolve(path));
  const named = [settings, ca, cert, key, ...Object.values(tls), ...sources];
  const paths = [...new Set(named)].filter((path) => path !== undefined);
  let files: Files = {};
  const [, network] = await Promise.all([
    host.act([{ do: "observe-client-files", paths, answer: (found) => (files = found) }]),
    memberUrls && askNetwork(host, { written, tls, spec, memberUrls }),
  ]);
  const definition = outrankedByProcess(written, process, sources, files);
  const delivered = await tlsIn(files, client.paths, world);
  return {
    ...definition,
    obstacle: definition.obstacle ?? (hasNotice(text) ? undefined : ownersFiles(client, files, delivered)),
    kind: client.kind,
    ...(logsInput === true && { logsInput }),
    state: process.state,
    start: process.start,
    hasFailed: process.hasFailed,
    readiness: readinessOf(client, process),
    pid: process.running?.pid,
    isStarting: isStarting(process),
    isStale: isStale(client, process, definition, files),
    manifest: process.pod?.manifest.path,
    hasStackedEtcd: process.pod?.hasStackedEtcd ?? false,
    dependents: process.unit?.dependents ?? [],
    requirements: process.unit?.requirements ?? [],
    awaitsRestart: process.unit?.awaitsRestart ?? false,
    account: process.unit?.user ?? "root",
    delivered: { ...delivered, settings: text === "" ? undefined : digestOf(text), flags },
    used: await tlsIn(files, tls, world),
    ...withMemberIds(network?.replies ?? {}),
    addresses: network?.addresses,
  };
}

/** A process that is newer than all these files, and has other settings, would get the same ones from a restart. */
function outrankedByProcess(
  definition: ClientDefinition,
  { running }: ClientProcess,
  sources: readonly string[],
  files: Files,
): ClientDefinition {
  const { flags, loaded, ownSettings } = definition;
  if (running === undefined || sources.length === 0 || flags === undefined || equal(flags, loaded)) return definition;
  const isEdited = sources.some((path) => (files[path]?.modifiedAt ?? 0) > running.startedAt - clockErrorMs);
  return isEdited
    ? definition
    : { ...definition, flags: loaded, ownSettings: ownSettings ?? { because: "unexplained" } };
}

async function tlsIn(files: Files, { ca = "", cert = "", key = "" }: ClientTlsPaths, world: World): Promise<SeenTls> {
  const cas = world.authority.fingerprints?.(files[ca]?.certificates ?? "") ?? [];
  const pem = files[cert]?.certificates ?? "";
  const leaf = await listedClientsOf(world).describe(pem);
  return {
    cas: cas.length === 0 ? undefined : cas,
    certificate: leaf && { ...leaf, pem },
    keyOwner: files[key]?.owner,
  };
}

/** Without quorate's settings beside them, only a certificate of this cluster shows that files are an export's. */
function ownersFiles(
  { paths, kind }: ListedClient,
  files: Files,
  { certificate }: SeenTls,
): ClientObstacle | undefined {
  const isExport = (certificate?.issuers?.length ?? 0) > 0 && certificate?.names.length === 0;
  const path = [paths.settings, ...(isExport ? [] : [paths.ca, paths.cert, paths.key])].find((one) => one in files);
  if (path === undefined) return undefined;
  return { text: `has ${path}, which quorate did not write`, next: `name another \`host-dir\` under clients.${kind}` };
}

/** An API server reads its own certificate at each handshake. Everything else is read once. */
function isStale(client: ListedClient, process: ClientProcess, definition: ClientDefinition, files: Files): boolean {
  const { flags, loaded, ownSettings } = definition;
  if (process.running === undefined) return false;
  // The owner's own edits are for the owner to load, unless they change to quorate's certificates.
  const takesOurs = flags?.cert === client.paths.cert && tlsParts.some((part) => flags[part] !== loaded?.[part]);
  if (ownSettings === undefined ? !equal(flags, loaded) : takesOurs) return true;
  const { startedAt } = process.running;
  const { ca, cert } = tlsPathsOnHost(process, loaded);
  const ofFlannel = [cert, ownSettings === undefined ? client.paths.settings : undefined];
  const readOnce = [ca, ...(isApiServer(client) ? [] : ofFlannel)];
  return readOnce.some((path = "") => (files[path]?.modifiedAt ?? 0) > startedAt + clockErrorMs);
}

/** One that crash-loops has a young process too. */
function isStarting({ state, hasFailed, running, restarts = 0 }: ClientProcess): boolean {
  return state === "started" && !hasFailed && restarts < crashLoopRestarts && (running?.ageMs ?? 0) < longestStartMs;
}

function readinessOf(client: ListedClient, { readiness, running }: ClientProcess): ApiServerFact {
  const isSilent = readiness.ready === "unknown";
  if (readiness.ready === "no" || (isApiServer(client) && !isSilent)) return readiness;
  if (running === undefined) return isSilent ? { ready: "no", why: "it does not run" } : readiness;
  const isProven = running.ageMs >= provenAfterMs[isSilent ? "silentApiServer" : "unit"];
  return isProven ? readiness : { ready: "no", why: "it has only just started" };
}
