/** What a machine shows of a member → its description, with the host's paths. Pure. */
import { posix } from "node:path";
import type { ProcessFact } from "../../../adapters/host/host.ts";
import { isProxy } from "../../../cluster-file/runs-etcd.ts";
import type { UnsafeData } from "../../../cluster-file/unsafe-data.ts";
import type { Flag, Flags } from "../../../engine/observe/flags.ts";
import type { DefinedStart } from "../../../engine/observe/settings/defined-start.ts";
import { describeMember, type Description } from "../../../engine/observe/settings/describe.ts";
import { movedText, pathsOf, unsafeDataIn, type Directories } from "../../../engine/observe/settings/directories.ts";
import { hostPathOf, mountWith, type Mount } from "../../../engine/observe/settings/mounts.ts";
import { flagsWhere } from "../../../engine/observe/settings/of-command.ts";
import type { LoggedStart, SeenProcess } from "../../../engine/observe/settings/reading.ts";
import { imageIn, withHostPaths } from "../../../engine/observe/static-pod.ts";
import type { InUnit } from "./containers/in-unit.ts";
import { definitionOn, type MachineDefinition } from "./definitions.ts";
import type { Chosen, Reading, Supervisor } from "./discovered-member.ts";

export interface ReadSoFar {
  /** Contents of the host's text files, by path. */
  readonly texts: Readonly<Record<string, string>>;
  /** The container that the member's unit runs. */
  readonly inUnit?: InUnit | undefined;
  readonly logged?: LoggedStart | undefined;
}

/** Call it again when more of `sources` have been read. */
export function readingOf({ supervisor, process }: Chosen, { texts, inUnit, logged }: ReadSoFar): Reading {
  const { definition, mounts, environmentFault, ...ofDefinition } = definitionOn(supervisor, texts, inUnit);
  const description = describeMember({
    definition,
    isRunning: process !== undefined,
    process: process && seen(process),
    logged,
    fileAt: (path) => texts[hostPathOf(path, mounts) ?? ""],
  });
  const { defined, directories, nextDirectories, next, version } = description;
  const isPlainUnit = supervisor.kind === "unit" && inUnit === undefined;
  // A unit may run anything, while a container or a pod was chosen because it runs etcd.
  const showsEtcd = defined !== undefined && (!isPlainUnit || startsMember(defined));
  const isDescribed = showsEtcd || process !== undefined || logged !== undefined;
  // The host may have another directory at the path of one that is only in the container. A manifest has its own check.
  const ifOnHost = (where: Directories | undefined): Directories | undefined =>
    where && (supervisor.kind === "static-pod" || areOnHost(where, mounts)) ? where : undefined;
  const wanted = description.wantedFiles.flatMap((path) => hostPathOf(path, mounts) ?? []);
  const ofUnit = isPlainUnit && showsEtcd ? defined.command.arguments[0] : undefined;
  const image = supervisor.kind === "static-pod" ? imageIn(texts[supervisor.path] ?? "") : definition?.image;
  const unsafeData = definition?.isPartial === true ? undefined : unsafeDataOf(supervisor, inUnit, directories);
  return {
    ...ofDefinition,
    flags: isDescribed ? flagsOnHost(description.flags, ifOnHost(directories), mounts) : {},
    written: showsEtcd && next ? flagsOnHost(next, ifOnHost(nextDirectories ?? directories), mounts) : undefined,
    workingDirectory: mounts === undefined && isDescribed ? description.workingDirectory : undefined,
    configurationFault: faultOnHost(description, mounts) ?? (process?.executable ? undefined : environmentFault),
    sources: [...new Set([...ofDefinition.sources, ...wanted])],
    binary: inUnit === undefined ? process?.executable || ofUnit : undefined,
    ...(ofUnit !== undefined && { nextBinary: ofUnit }),
    ...(image !== undefined && { nextImage: image }),
    ...(isPlainUnit && onlyProcessShows(description) && { needsProcess: true }),
    ...((!description.hasAllFlags || ifOnHost(directories) !== directories) && { lacksFlags: true }),
    ...(directories && nextDirectories && { moved: movedText(directories, nextDirectories) }),
    ...(unsafeData && { unsafeData }),
    ...(version !== undefined && { nextVersion: version }),
    ...(inUnit && { container: inUnit.container }),
  };
}

/** Only root and its owner see a process's program and variables, and only until it exits. */
const seen = ({ arguments: words, environment, executable, folder }: ProcessFact): SeenProcess => ({
  arguments: words,
  environment: executable === "" ? undefined : environment,
  workingDirectory: folder,
});

const startsMember = ({ way, command }: DefinedStart): boolean => way !== "hidden" && !isProxy(command.arguments);

/** A log may be gone when it is needed. */
const onlyProcessShows = ({ defined }: Description): boolean =>
  defined !== undefined && defined.way !== "direct" && (defined.way === "hidden" || defined.directories === undefined);

function faultOnHost(
  { configurationFault: fault }: Description,
  mounts: MachineDefinition["mounts"],
): Reading["configurationFault"] {
  return fault && { ...fault, path: hostPathOf(fault.path, mounts) ?? fault.path };
}

function unsafeDataOf(
  supervisor: Supervisor,
  inUnit: InUnit | undefined,
  directories: Directories | undefined,
): UnsafeData | undefined {
  const fact = supervisor.kind === "container" ? supervisor.fact : undefined;
  const mounts = (inUnit?.start ?? fact)?.mounts;
  if (mounts === undefined || directories === undefined) return undefined;
  const end = (inUnit?.container ?? fact)?.isRemovedAtStop === true ? "stop" : "removal";
  return unsafeDataIn(directories, (path) => (mountWith(path, mounts) === undefined ? end : undefined));
}

type Mounts = readonly Mount[] | undefined;

const areOnHost = (directories: Directories, mounts: Mounts): boolean =>
  pathsOf(directories).every((path) => hostPathOf(path, mounts) !== undefined);

/**
 * The paths that etcd sees → those of its host.
 * Code for machines takes a member's directories from its flags, and only where they are absolute.
 * @param directories undefined when they are not known, or not on the host
 */
function flagsOnHost(flags: Flags, directories: Directories | undefined, mounts: Mounts): Flags {
  const hostPath = (path: string): string => hostPathOf(path, mounts) ?? path;
  if (directories === undefined) {
    const isAbsoluteDirectory = (name: string, { value }: Flag): boolean => name.endsWith("-dir") && value[0] === "/";
    const others = flagsWhere(flags, (name, flag) => !isAbsoluteDirectory(name, flag));
    return withHostPaths(others, { hostPath });
  }
  const { data, wal = flags["wal-dir"] && posix.join(data, "member/wal") } = directories;
  const withData = { ...flags, "data-dir": naming(data, flags["data-dir"]) };
  const withBoth = wal === undefined ? withData : { ...withData, "wal-dir": naming(wal, flags["wal-dir"]) };
  return withHostPaths(withBoth, { hostPath });
}

function naming(directory: string, flag: Flag | undefined): Flag {
  const isSame = flag?.value.startsWith("/") === true && posix.resolve(flag.value) === directory;
  return isSame ? flag : { value: directory, source: flag?.source ?? "command line" };
}
