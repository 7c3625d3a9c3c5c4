/** Finds the files with which the API servers and flanneld of a host log in to etcd, also where they do not run. */
import { posix } from "node:path";
import type { Host, HostQuestion, Reachable } from "../../../adapters/host/host.ts";
import { environmentFilesOf, startedBy } from "../../../adapters/host/places/systemd/unit-file.ts";
import { apiServerFlags, flannelVariable, valuesOfFlag } from "../../../engine/observe/clients/etcd-flags.ts";
import { unknown, type Command } from "../../../engine/observe/flags.ts";
import { staticPodOf } from "../../../engine/observe/static-pod.ts";
import { observeBare } from "../../connect/discovery/read-host.ts";
import { filesOf, sectionOf, specifierFiles } from "../../connect/discovery/stopped-unit.ts";
import type { ClientUse } from "./report.ts";
import { clientBehindScripts } from "../../../engine/observe/clients/unit-start.ts";
import { readScripts } from "../../../engine/observe/start-script.ts";

/** Paths are the host's. */
export interface FoundClient {
  readonly use: ClientUse;
  /** undefined: it has none, or its settings do not show it. */
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
  readonly ca?: string | undefined;
  /** Its unit, without .service. */
  readonly unit?: string | undefined;
  /** It is down, and systemd does not start it again. */
  readonly hasFailed?: boolean | undefined;
  /** It was found by its process. */
  readonly isRunning?: boolean | undefined;
}

export const programs: Readonly<Record<ClientUse, string>> = { "api-server": "kube-apiserver", flannel: "flanneld" };

const isUnit = (path: string): boolean => path.endsWith(".service");

/** One client may be returned twice: by its process, and by its definition. @throws QuorateError of the host */
export async function findClients(host: Host): Promise<FoundClient[]> {
  return [...(await findProgram(host, "api-server")), ...(await findProgram(host, "flannel"))];
}

async function findProgram(host: Host, use: ClientUse): Promise<FoundClient[]> {
  const program = programs[use];
  let paths: readonly string[] = [];
  await host.act([{ do: "find-client-files", program, answer: (found) => (paths = found) }]);
  const manifests = paths.filter((path) => !isUnit(path));
  const units = new Set(paths.filter(isUnit).map((path) => posix.basename(path, ".service")));
  const { processes = [], texts } = await observeBare(host, { unit: program }, { program, texts: manifests });
  const running = processes.flatMap((process) => {
    const onHost = process.contained === true ? undefined : resolverIn(process.folder ?? "/");
    return clientOf(use, process, onHost).map((client) => ({ ...client, unit: process.unit, isRunning: true }));
  });
  const pods = manifests.flatMap((path) => staticPodOf(texts[path] ?? "", program) ?? []);
  const inUnits = await Promise.all([...units].map((unit) => clientInUnit(host, use, unit)));
  return [...running, ...pods.flatMap((pod) => clientOf(use, pod, pod.hostPath)), ...inUnits.flat()];
}

async function clientInUnit(host: Host, use: ClientUse, name: string): Promise<FoundClient[]> {
  const observe = (ask: Partial<HostQuestion>): Promise<Reachable> => observeBare(host, { unit: name }, ask);
  const { units, service } = await observe({});
  const fact = units?.[name];
  if (fact === undefined) return [];
  const unit = { kind: "unit", name, fact } as const;
  const definition = await observe({ texts: [...filesOf(unit), ...Object.values(specifierFiles)] });
  const section = sectionOf(unit, definition.texts);
  const { texts } = await observe({ texts: environmentFilesOf(section) });
  const started = startedBy(section, (path) => texts[path]);
  const read = async (word: string): Promise<string | undefined> =>
    word.startsWith("/") ? (await observe({ texts: [posix.resolve(word)] })).texts[posix.resolve(word)] : undefined;
  const kind = use === "flannel" ? use : "kube-apiserver";
  const command = clientBehindScripts(kind, started, await readScripts([started], read));
  // The paths after `docker run` are not the host's.
  if (posix.basename(command.arguments[0] ?? "") !== programs[use]) return clientOf(use, command, undefined);
  const directory = section["WorkingDirectory"]?.at(-1)?.replace(/^-/, "") ?? "/";
  const clients = clientOf(use, command, resolverIn(directory));
  return clients.map((client) => ({ ...client, unit: name, hasFailed: service.state === "failed" }));
}

const resolverIn =
  (directory: string) =>
  (path: string): string =>
    posix.resolve("/", directory, path);

/**
 * @param onHost gives the host's path for one of the program; undefined where that cannot be told
 * @returns nothing for a flanneld without a certificate, since most use Kubernetes' API in place of etcd
 */
export function clientOf(
  use: ClientUse,
  { arguments: words, environment }: Command,
  onHost: ((path: string) => string) | undefined,
): FoundClient[] {
  const valueOf = (flag: string): string | undefined =>
    valuesOfFlag(words, flag).at(-1) ?? (use === "flannel" ? environment[flannelVariable(flag)] : undefined);
  function pathOf(flag: string): string | undefined {
    const value = valueOf(flag);
    if (!value || value.includes(unknown) || onHost === undefined) return undefined;
    return posix.resolve("/", onHost(value));
  }
  // Both programs have the same names for these three flags.
  const { cert, key, ca } = apiServerFlags;
  if (use === "flannel" && !valueOf(cert)) return [];
  return [{ use, cert: pathOf(cert), key: pathOf(key), ca: pathOf(ca) }];
}
