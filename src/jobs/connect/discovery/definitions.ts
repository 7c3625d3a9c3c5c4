/** What a unit, a manifest or a container on a machine runs at its next start. Pure. */
import { isCutOff } from "../../../adapters/host/places/systemd/environment-file.ts";
import { environmentFilesOf, startedBy, type ServiceSection } from "../../../adapters/host/places/systemd/unit-file.ts";
import type { ConfigurationFault } from "../../../engine/observe/configuration-file.ts";
import { definitionOfContainer } from "../../../engine/observe/settings/of-container.ts";
import type { Definition } from "../../../engine/observe/settings/reading.ts";
import { staticPodOf } from "../../../engine/observe/static-pod.ts";
import { withoutSpecifiers } from "../../../engine/observe/unit-command.ts";
import type { ContainerStart, InUnit } from "./containers/in-unit.ts";
import type { Reading, Supervisor } from "./discovered-member.ts";
import { filesOf, sectionOf, type UnitSupervisor } from "./stopped-unit.ts";
import { scriptsOfUnit } from "./unit-scripts.ts";

type Texts = Readonly<Record<string, string>>;

export interface MachineDefinition extends Pick<Reading, "unset" | "variables" | "sources" | "scripts"> {
  readonly definition: Definition | undefined;
  /** Absent where etcd sees the host's own paths, or nothing shows its mounts. */
  readonly mounts?: ContainerStart["mounts"] | undefined;
  readonly environmentFault?: Reading["configurationFault"];
}

/** The texts that were read on a member's host, and what it would run if they were others. They may have secrets. */
export interface DefinitionTexts {
  readonly texts: Texts;
  readonly read: (texts: Texts) => MachineDefinition;
}

const none: MachineDefinition = { definition: undefined, unset: [], variables: {}, sources: [] };

/** @param texts the host's files that were read so far @param inUnit the container that the unit runs */
export function definitionOn(supervisor: Supervisor, texts: Texts, inUnit: InUnit | undefined): MachineDefinition {
  switch (supervisor.kind) {
    case "unit":
      return inUnit === undefined ? ofUnit(supervisor, texts) : ofContainerInUnit(supervisor, inUnit, texts);
    case "static-pod": {
      const pod = staticPodOf(texts[supervisor.path] ?? "");
      return { ...none, definition: pod, mounts: pod?.mounts, sources: [supervisor.path] };
    }
    case "container":
      return supervisor.fact === undefined ? none : ofContainer(supervisor.fact);
    case "none":
      return none;
  }
}

function ofUnit(unit: UnitSupervisor, texts: Texts): MachineDefinition {
  const section = sectionOf(unit, texts);
  const started = startedBy(section, (path) => texts[path]);
  const scripts = scriptsOfUnit(section, texts);
  const fault = environmentFault(section, texts);
  const directory = section["WorkingDirectory"]?.at(-1)?.replace(/^-/, "") ?? "/";
  const { arguments: words, environment } = withoutSpecifiers(started);
  const definition: Definition = {
    arguments: words,
    environment: { ...scripts?.start.commands[0]?.environment, ...environment },
    workingDirectory: directory.startsWith("/") ? directory : undefined,
    scripts: scripts?.start.scripts,
    isPartial: fault !== undefined,
  };
  return {
    definition: filesOf(unit).every((path) => path in texts) ? definition : undefined,
    environmentFault: fault,
    unset: started.unset,
    variables: Object.fromEntries(Object.entries(started.environment).filter(([name]) => !started.used.includes(name))),
    sources: [...filesOf(unit), ...environmentFilesOf(section)],
    ...(scripts && { scripts }),
  };
}

const ofContainer = (start: ContainerStart): MachineDefinition => ({
  ...none,
  definition: definitionOfContainer(start),
  mounts: start.mounts,
});

const ofContainerInUnit = (unit: UnitSupervisor, { start, sources }: InUnit, texts: Texts): MachineDefinition => ({
  ...ofContainer(start),
  variables: start.environment,
  sources: [...filesOf(unit), ...environmentFilesOf(sectionOf(unit, texts)), ...sources],
});

/** An environment file that was not read must not pass for an empty one, which would give etcd's defaults. */
export function environmentFault(
  section: ServiceSection,
  texts: Readonly<Record<string, string>>,
): ConfigurationFault | undefined {
  for (const path of environmentFilesOf(section)) {
    const text = texts[path];
    const isRequired = section["EnvironmentFile"]?.includes(path) === true;
    if (text === undefined && isRequired) return { path, what: "cannot be read" };
    if (text !== undefined && isCutOff(text)) return { path, what: "was not read beyond its first 256 KiB" };
  }
  return undefined;
}
