/** `quorate adopt`: reads a cluster that quorate did not create, describes it in a cluster file, and takes it over. */
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { repeating } from "../../base/errors/advice.ts";
import { createFile, demandNoFile } from "../../cluster-file/write-file.ts";
import { askAt } from "../../engine/observe/settings/routes.ts";
import { clientCredentialsOf } from "../connect/discovery/member-certificates.ts";
import { targetsOf, type Target } from "../connect/discovery/target.ts";
import type { FoundHere } from "../connect/here/find-here.ts";
import { adoptMembers, type AdoptRequest } from "./adopt-members.ts";
import { adoptionOf } from "./adoption.ts";
import { inspectCluster, type InspectionRequest } from "./inspect-cluster.ts";
import { readOwnTrust, type TrustFiles } from "./own-trust.ts";
import type { Adoption } from "./report-types.ts";

export interface AdoptOptions
  extends Partial<TrustFiles>, Pick<InspectionRequest, "gone" | "ssh" | "reading" | "open" | "warn"> {
  /** HOST, USER@HOST or USER@HOST:PORT, as for ssh. Without any, it is the member of this machine. */
  readonly hosts: readonly string[];
  readonly name?: string | undefined;
  readonly unit?: string | undefined;
  /** Where members have different settings, those of this one are used. */
  readonly settingsOf?: string | undefined;
  /** Nothing is going to be written, so the cluster file may exist. */
  readonly look?: boolean | undefined;
}

/** Changes nothing. A problem that refuses the adoption is in the result. */
export async function describeCluster(options: AdoptOptions): Promise<Adoption> {
  const { file, cwd = process.cwd() } = options.reading;
  const here = options.hosts.length > 0 ? undefined : await onlyMemberHere(options.unit);
  const targets = here === undefined ? targetsOf(options.hosts) : [here.member.target];
  if (options.look !== true) demandNoFile(cwd, file);
  const request = {
    ...options,
    name: options.name ?? "etcd",
    targets,
    unit: here?.runner === "unit" ? here.id : options.unit?.replace(/\.service$/, ""),
    ssh: { ...loginInCommon(targets), ...options.ssh },
    trust: await readOwnTrust(trustFilesOf(options, here), cwd, resolve(cwd, file)),
    settingsOf: options.settingsOf,
    releaseFrom: here && programsOf(here),
  };
  return adoptionOf(await inspectCluster(request), request, options.reading, Date.now());
}

/** Writes the member markers, and then the cluster file. Until that exists, the same command can be run again. */
export async function takeOver(
  { spec, text, members }: Adoption,
  options: Pick<AdoptOptions, "reading" | "open"> & Omit<AdoptRequest, "file" | "version">,
): ReturnType<typeof adoptMembers> {
  const { reading, open, ...taking } = options;
  const world = await open(spec);
  const request = { ...taking, file: text, version: members[0]?.version };
  const adopted = await adoptMembers(spec, world, request).finally(() => world.close());
  if (adopted.report?.outcome === "done") createFile(reading.cwd ?? process.cwd(), reading.file, text);
  return adopted;
}

/** @throws QuorateError E_USAGE, E_ADOPT_NONE, E_ADOPT_SEVERAL, E_NOT_ROOT */
async function onlyMemberHere(unit: string | undefined): Promise<FoundHere> {
  const { memberHere, membersHere } = await import("../connect/here/search.ts");
  const found = unit === undefined ? await membersHere() : [await memberHere(unit)];
  const [here, another] = found;
  if (here === undefined)
    throw new QuorateError("E_ADOPT_NONE", "no host is named, and no etcd was found on this machine", {
      next: "name the members' hosts, or the unit with --unit",
    });
  if (another !== undefined)
    throw new QuorateError("E_ADOPT_SEVERAL", `${found.length} etcd were found on this machine`, {
      found: found.map(({ id }) => id).join(", "),
    });
  if (!here.observed.root)
    throw new QuorateError("E_NOT_ROOT", "only root can read how etcd was started", {
      remedies: [repeating`run the same command with sudo`],
    });
  return here;
}

/** The operator's files win over those of a unit on this machine. */
function trustFilesOf(given: Partial<TrustFiles>, here: FoundHere | undefined): TrustFiles {
  const hasTls = here?.runner === "unit" && askAt(here.member)?.scheme === "https";
  const own = hasTls ? clientCredentialsOf(here.member) : {};
  const { cert, key } = (given.cert ?? given.key) === undefined ? own : given;
  return { ...given, cacert: given.cacert ?? own.ca, cert, key, caKey: given.caKey };
}

/** With the programs that the unit runs, a repair needs no download. */
function programsOf({ runner, member: { binary } }: FoundHere): string | undefined {
  if (runner !== "unit" || binary?.startsWith("/") !== true) return undefined;
  const directory = dirname(binary);
  return ["etcd", "etcdctl"].every((name) => existsSync(join(directory, name))) ? directory : undefined;
}

/** The user and the port that all hosts were named with. */
function loginInCommon(targets: readonly Target[]): InspectionRequest["ssh"] {
  const common = (values: readonly (string | undefined)[]): string | undefined =>
    new Set(values).size === 1 ? values[0] : undefined;
  const user = common(targets.map((target) => target.user));
  const port = common(targets.map((target) => target.port?.toString()));
  return { ...(user !== undefined && { user }), ...(port !== undefined && { port }) };
}
