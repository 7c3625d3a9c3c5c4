/** How a container starts etcd: by its command, its variables, its configuration file, or else its log. */
import { posix } from "node:path";
import type { FoundContainer } from "../../adapters/host/host.js";
import type { WorkloadMember } from "../../cluster-file/workload.js";
import { digestLines } from "../../engine/diagnosis/evidence/log/digest/digest-lines.js";
import { configurationFlags } from "../../engine/observe/configuration-file.js";
import {
  commandLineFlags,
  environmentFlags,
  type Flags,
  flagsInForce,
  knownFlags,
} from "../../engine/observe/flags.js";
import { settingsOf, type Settings } from "../doctor/hosts/settings.js";
import { startBehindScript } from "../../engine/observe/start-script.js";
import { versionOfImage } from "../../base/versions/image.js";

export interface ContainerStart {
  readonly found: FoundContainer;
  readonly settings: Settings;
  /** No script stands between these settings and etcd. */
  readonly hasAllSettings: boolean;
  readonly isBitnami: boolean;
  /** As in `WorkloadMember`. */
  readonly loggedVersion?: string | undefined;
  readonly settingSources?: WorkloadMember["settingSources"];
  /** It may have passwords. */
  readonly environment: Readonly<Record<string, string>>;
}

/** Without them, a member can be neither named nor repaired. */
const essentials = ["name", "data-dir", "initial-advertise-peer-urls"];

export async function readStart(found: FoundContainer): Promise<ContainerStart> {
  const environment = await found.readEnvironment();
  const isBitnami = /bitnami/.test(found.image) || ["BITNAMI_DEBUG", "BITNAMI_APP_NAME"].some((n) => n in environment);
  const [program = "etcd", ...args] = found.command[0]?.startsWith("-") ? ["etcd", ...found.command] : found.command;
  const isDirect = posix.basename(program) === "etcd" && (!isBitnami || found.command.length > 0);
  const written = isDirect
    ? { ...environmentFlags(environment), ...commandLineFlags(args) }
    : flagsBehindScript(found, environment);
  const file = written["config-file"]?.value;
  const ofFile = file === undefined ? undefined : configurationFlags((await found.readFile(file)) ?? "");
  const hasAllSettings = isDirect && (file === undefined || ofFile !== undefined);
  const known = { ...(isBitnami && { "data-dir": "/bitnami/etcd/data" }), ...settingsOf(ofFile ?? written) };
  const lacksSettings = !hasAllSettings && essentials.some((flag) => !(flag in known));
  const lacksVersion = versionOfImage(found.image) === undefined;
  const log =
    lacksSettings || lacksVersion ? digestLines(await found.readLogStart(), { isLive: true, now: 0 }) : undefined;
  const settings = { ...known, ...(lacksSettings && log?.settings) };
  const loggedVersion = lacksVersion ? log?.version : undefined;
  const settingSources = sourcesOf(ofFile ?? written);
  return { found, settings, hasAllSettings, settingSources, isBitnami, loggedVersion, environment };
}

const sourcesOf = (flags: Flags): WorkloadMember["settingSources"] =>
  Object.fromEntries(
    Object.entries(flags).flatMap(([name, { source, isMistyped }]) =>
      source === "command line" ? [] : [[name, { source, ...(isMistyped && { isMistyped }) }]],
    ),
  );

function flagsBehindScript({ command, hostname }: FoundContainer, environment: ContainerStart["environment"]): Flags {
  const start = startBehindScript({ arguments: command, environment: { HOSTNAME: hostname, ...environment } });
  return knownFlags(flagsInForce(start.arguments, start.environment, () => undefined));
}
