/** Flags and the tutorial's environment variables → the draft that `quorate init` writes. */
import { QuorateError, QuorateErrors } from "../base/errors/errors.ts";
import { withoutTagPrefix } from "../base/versions/versions.ts";
import { isLoopback } from "./address.ts";
import type { Draft, DraftMember } from "./draft.ts";
import {
  readEnvironment,
  readVariables,
  settingsOf,
  type PartialDraft,
  type TutorialEnvironment,
} from "./environment.ts";
import { parseEnvironmentFile, type Assigned } from "./environment-file.ts";
import { canonical } from "./resolve/endpoint.ts";
import { localPorts, localSlots } from "./resolve/member.ts";
import { createServer } from "node:net";

export interface InitFlags {
  /** Default: etcd. */
  readonly name?: string | undefined;
  /** NAME=ADDRESS, or an address alone; for local clusters a name alone too. */
  readonly members?: readonly string[] | undefined;
  readonly hosts?: "ssh" | "local" | undefined;
  /** Number of members of a local cluster when none is named. Default: 3. */
  readonly count?: number | undefined;
  /** etcd's version. */
  readonly version?: string | undefined;
  readonly tls?: "off" | undefined;
  readonly ssh?: NonNullable<Draft["ssh"]> | undefined;
}

export interface InitSources {
  readonly flags?: InitFlags;
  /** The calling shell's. Only the tutorial's variables are read, and those that `environmentFile` refers to. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
  readonly environmentFile?: { readonly file: string; readonly text: string };
  /** For tests. Default: isFreePort. */
  readonly isFree?: (port: number) => Promise<boolean>;
}

/**
 * Flags override the environment file, which overrides the environment.
 * @throws QuorateError E_USAGE when no members are supplied; QuorateError or QuorateErrors E_ENVIRONMENT.
 */
export async function draftFrom({
  flags = {},
  environment = {},
  environmentFile,
  isFree,
}: InitSources): Promise<Draft> {
  const local = flags.hosts === "local";
  const found = environmentOf(environment, environmentFile, !local && (flags.members ?? []).length === 0);
  const named = (flags.members ?? []).map((text, index) => memberFrom(text, index, local));
  const members = named.length > 0 ? named : local ? unnamed(flags.count ?? 3) : (found?.members ?? []);
  if (members.length === 0) {
    const why =
      environmentFile === undefined
        ? ""
        : `: ${environmentFile.file} sets neither ETCD_NODES, NODE_IPS nor ETCD_ENDPOINTS`;
    throw new QuorateError("E_USAGE", `no members given${why}`, {
      expected:
        "--member NAME=ADDRESS for each, --hosts local, or the variables ETCD_NODES, NODE_IPS or ETCD_ENDPOINTS",
      next: "for example: quorate init --member a=10.0.0.1 --member b=10.0.0.2 --member c=10.0.0.3",
    });
  }
  return {
    name: flags.name ?? "etcd",
    hosts: local ? "local" : undefined,
    members: local ? await withFreePorts(members, isFree) : members,
    ssh: flags.ssh,
    ...(flags.version !== undefined && { etcd: { version: withoutTagPrefix(flags.version) } }),
    tls: flags.tls ?? found?.tls,
    // The folders are those of hosts; members on one machine cannot share them.
    paths: local ? undefined : found?.paths,
    consumers: found?.consumers,
  };
}

function environmentOf(
  environment: Readonly<Record<string, string | undefined>>,
  file: InitSources["environmentFile"],
  needsMembers: boolean,
): PartialDraft | undefined {
  if (file === undefined) return readEnvironment(tutorialPart(environment), "the environment", needsMembers);
  const assigned = usedVariables(file, environment, needsMembers);
  const values = Object.fromEntries(Object.entries(assigned).map(([name, { value }]) => [name, value]));
  try {
    const found = readEnvironment({ ...tutorialPart(environment), ...values }, file.file, needsMembers);
    if (needsMembers) demandSameHosts(values, found, file.file);
    return found ?? settingsOf(values);
  } catch (error) {
    if (!(error instanceof QuorateErrors)) throw error;
    throw new QuorateErrors(error.problems.map((problem) => inFile(problem, assigned)));
  }
}

/** The file's variables that decide something. What only a shell could make of the others does not matter. */
function usedVariables(
  { text, file }: NonNullable<InitSources["environmentFile"]>,
  environment: Readonly<Record<string, string | undefined>>,
  needsMembers: boolean,
): Record<string, Assigned> {
  const read = (names: readonly string[]): Record<string, Assigned> =>
    parseEnvironmentFile(text, file, names, environment);
  const ofEtcd = read(readVariables.filter((name) => !name.startsWith("NODE_")));
  if (!needsMembers || ofEtcd["ETCD_NODES"]?.value) return ofEtcd;
  const names = read(["NODE_NAMES", "NODE_NAME"]);
  const needsIps = !ofEtcd["ETCD_ENDPOINTS"]?.value || names["NODE_NAMES"] !== undefined;
  const needsOwnIp = (names["NODE_NAME"]?.value ?? environment["NODE_NAME"]) !== undefined;
  return { ...ofEtcd, ...names, ...read([...(needsIps ? ["NODE_IPS"] : []), ...(needsOwnIp ? ["NODE_IP"] : [])]) };
}

/** The shell's ETCD_NODES or ETCD_ENDPOINTS may be of another cluster, so they do not outrank the file's NODE_IPS. */
function demandSameHosts(values: TutorialEnvironment, found: PartialDraft | undefined, where: string): void {
  if (!values.NODE_IPS || values.ETCD_NODES || values.ETCD_ENDPOINTS) return;
  const ofFile = values.NODE_IPS.split(/[\s,]+/).filter(Boolean);
  const hosts = (found?.members ?? []).map(({ address = "" }) => address);
  if (new Set(ofFile.map(canonical)).symmetricDifference(new Set(hosts.map(canonical))).size === 0) return;
  const message = { subject: "NODE_IPS", text: "has other hosts than the ETCD_NODES or ETCD_ENDPOINTS of this shell" };
  const next = "write etcd's variable into the file if it names the members, and otherwise unset it";
  const details = { where, found: values.NODE_IPS, expected: hosts.join(" "), next };
  throw new QuorateErrors([new QuorateError("E_ENVIRONMENT", message, details)]);
}

/** Adds the line of the variable that the problem is about, when the file sets this variable. */
function inFile(problem: QuorateError, assigned: ReturnType<typeof parseEnvironmentFile>): QuorateError {
  const line = assigned[problem.parts.subject ?? ""]?.line;
  return line === undefined
    ? problem
    : new QuorateError(problem.code, problem.parts, { ...problem.details, line, column: 1 });
}

const tutorialPart = (environment: Readonly<Record<string, string | undefined>>): TutorialEnvironment =>
  Object.fromEntries(readVariables.map((name) => [name, environment[name]]));

function memberFrom(text: string, index: number, local: boolean): DraftMember {
  const [, name, address] = /^([^=]*)=(.*)$/.exec(text) ?? [];
  if (name !== undefined && address !== undefined && name !== "" && address !== "") return { name, address };
  if (name !== undefined || text === "") {
    throw new QuorateError("E_USAGE", `--member ${JSON.stringify(text)} is not NAME=ADDRESS`, {
      where: "--member",
      found: text,
      expected: "for example a=10.0.0.1",
    });
  }
  return local && !isLoopback(text) ? { name: text, address: loopback } : { name: `etcd-host${index}`, address: text };
}

const unnamed = (count: number): DraftMember[] =>
  Array.from({ length: count }, (_, index) => ({ name: `etcd-${index}`, address: loopback }));

const loopback = "127.0.0.1";

/** Writes ports only for members that cannot have the default ones. */
async function withFreePorts(
  members: readonly DraftMember[],
  isFree?: (port: number) => Promise<boolean>,
): Promise<DraftMember[]> {
  const ports = await freeClientPorts(members.length, isFree);
  const slots = localSlots(members.map(({ name }) => name));
  return members.map((member, index) => {
    const port = ports[index] ?? 0;
    if (port === localPorts[slots[index] ?? index]) return member;
    return { ...member, client: { port: String(port) }, peer: { port: String(port + 1) } };
  });
}

/** Whether no process listens on this port of 127.0.0.1 now. */
export function isFreePort(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen({ host: "127.0.0.1", port, exclusive: true }, () => server.close(() => resolve(true)));
  });
}

/** From here on, Linux gives ports to outgoing connections, which then keep a member from starting. */
const firstEphemeralPort = 32_768;
const newPorts: readonly number[] = [2379, 22379, 32379, 23379, 24379, 25379, 12379];

/**
 * Client ports for members; the peer port is the next number. Starts from 2379, 22379, 32379 … and goes on in steps of
 * 10 until both ports are free. @throws Error when none are free within 2000 ports.
 */
export async function freeClientPorts(
  count: number,
  isFree: (port: number) => Promise<boolean> = isFreePort,
): Promise<number[]> {
  const ports: number[] = [];
  for (let index = 0; index < count; index += 1)
    ports.push(await nextPort(newPorts[index % newPorts.length] ?? 2379, ports, isFree));
  return ports;
}

async function nextPort(
  start: number,
  taken: readonly number[],
  isFree: (port: number) => Promise<boolean>,
): Promise<number> {
  for (let next = start; next < start + 2000; next += 10) {
    const port = next + 1 < firstEphemeralPort ? next : next - 2000;
    if (!taken.includes(port) && (await isFree(port)) && (await isFree(port + 1))) return port;
  }
  throw new Error(`no two free ports within 2000 of ${start} on 127.0.0.1`);
}
