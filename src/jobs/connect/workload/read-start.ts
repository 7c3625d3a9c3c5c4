/** Reads how a container starts etcd: its command, its variables, its scripts and files, and its log. */
import { posix } from "node:path";
import type { FoundContainer } from "../../../adapters/host/host.ts";
import { readableCertificates } from "../../../adapters/pki/leaf-certificate.ts";
import type { OwnersStart } from "../../../cluster-file/start-script.ts";
import type { WorkloadMember } from "../../../cluster-file/workload.ts";
import { loggedStartIn } from "../../../engine/diagnosis/evidence/log/digest/logged-start.ts";
import { describeMember, type Description } from "../../../engine/observe/settings/describe.ts";
import { definitionOfContainer, isBitnami } from "../../../engine/observe/settings/of-container.ts";
import type { Definition, LoggedStart } from "../../../engine/observe/settings/reading.ts";
import { settingsOf, type Settings } from "../../../engine/observe/settings/values.ts";
import { readScripts, type Scripts } from "../../../engine/observe/start-script.ts";

export interface ContainerStart {
  readonly found: FoundContainer;
  /** Absent until it was read. */
  readonly description?: Description;
  /** The flags of the description, without passwords. */
  readonly settings: Settings;
  readonly hasAllSettings: boolean;
  readonly isBitnami: boolean;
  readonly logged?: Pick<LoggedStart, "version" | "stated"> | undefined;
  readonly clientFiles?: WorkloadMember["clientFiles"];
  readonly ownersStart?: WorkloadMember["ownersStart"];
  /** It may have passwords. */
  readonly environment: Readonly<Record<string, string>>;
}

export async function readStart(found: FoundContainer): Promise<ContainerStart> {
  const { image, workingDirectory, isRunning, isOnlyNamed: hasUnreadScript } = found;
  const environment = await found.readEnvironment();
  const command = { arguments: found.command, environment: { HOSTNAME: found.hostname, ...environment } };
  const isKnown = isBitnami({ image, environment });
  const scripts = isKnown ? new Map<string, string>() : await readScriptsOf(found, command);
  const definition = definitionOfContainer({ ...command, image, workingDirectory, scripts, hasUnreadScript });
  const files = new Map<string, string | undefined>();
  async function describe(given: Definition, logged?: LoggedStart): Promise<Description> {
    const reading = { definition: given, isRunning, logged, fileAt: (path: string) => files.get(path) };
    const first = describeMember(reading);
    const unread = first.wantedFiles.filter((path) => !files.has(path));
    for (const path of unread) files.set(path, await found.readFile(path));
    return unread.length === 0 ? first : describeMember(reading);
  }
  const written = await describe(definition);
  const logged = isSettledBy(written, found) ? undefined : loggedStartIn(await found.readLogStart());
  // What differs from a definition that cannot have changed is the work of the image's own script.
  const isOverridden = found.hasImageEntry === true && found.hasOutsideVariables !== true;
  const description =
    logged === undefined
      ? written
      : await describe({ ...definition, ...(isOverridden && { hasUnreadScript: true }) }, logged);
  const settings = settingsOf(description.flags);
  const failsOnId = isKnown && found.place.kind === "engine" && updatesAtItself(environment);
  const start: OwnersStart = {
    commands: [command],
    scripts,
    ...(isKnown && { isKnown }),
    ...(failsOnId && { failsOnId }),
  };
  return {
    found,
    description,
    settings,
    hasAllSettings: description.hasAllFlags,
    isBitnami: isKnown,
    logged,
    clientFiles: await readClientFiles(found, settings),
    ownersStart: written.defined?.way === "direct" ? undefined : () => start,
    environment,
  };
}

/** Outside of Kubernetes, Bitnami's scripts give `member update` no endpoint. They run it only for several members. */
const updatesAtItself = (environment: ContainerStart["environment"]): boolean =>
  /[,;]/.test(environment["ETCD_INITIAL_CLUSTER"] ?? "") &&
  !/^(?:1|yes|true)$/i.test(environment["ETCD_ON_K8S"] ?? "") &&
  !environment["ETCDCTL_ENDPOINTS"];

/** The log can add nothing: etcd gets its settings directly, and none of them can have changed since its start. */
const isSettledBy = ({ flags, hasAllFlags, configurationFile, version }: Description, found: FoundContainer): boolean =>
  hasAllFlags &&
  "data-dir" in flags &&
  configurationFile === undefined &&
  version !== undefined &&
  found.hasImageEntry !== true &&
  found.hasOutsideVariables !== true;

function readScriptsOf(found: FoundContainer, command: OwnersStart["commands"][number]): Promise<Scripts> {
  const readIn = (directory: string, word: string): Promise<string | undefined> =>
    found.readFile(posix.resolve(directory, word));
  // Images keep a script that is named without a directory on their PATH.
  const read = async (word: string): Promise<string | undefined> =>
    (await readIn(found.workingDirectory ?? "/", word)) ??
    (word.includes("/") ? undefined : readIn("/usr/local/bin", word));
  return readScripts([command], read);
}

async function readClientFiles(found: FoundContainer, settings: Settings): Promise<WorkloadMember["clientFiles"]> {
  if (!settings["cert-file"]) return undefined;
  // Such a file may have the key too.
  const read = async (path: string | undefined): Promise<string | undefined> =>
    readableCertificates(path && (await found.readFile(path))).join("") || undefined;
  const [certificate, ca] = await Promise.all([settings["cert-file"], settings["trusted-ca-file"]].map(read));
  return { certificate, ca };
}
