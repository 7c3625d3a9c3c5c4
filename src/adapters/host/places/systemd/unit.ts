/** Renders the systemd unit of one member, and quotes its values. Pure; see systemd.syntax(7), systemd.service(5). */
import { QuorateError } from "../../../../base/errors/errors.ts";
import { logCondition, unitLine } from "./unit-lines.ts";

export interface UnitValue {
  readonly description: string;
  readonly user: string;
  readonly group: string;
  /** The executable's absolute path and its arguments, unquoted. */
  readonly execStart: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** Paths of files with further variables, which systemd shows to nobody. */
  readonly variableFiles?: readonly string[];
  /** Path of the bootstrap settings (NAME=VALUE per line) for a member without data; removed once it is ready. */
  readonly bootstrapFile: string;
  /** The folder of the member's write-ahead log. */
  readonly logFolder: string;
  /** Environment variables to remove, wherever they are set: UnsetEnvironment= overrides all other settings. */
  readonly unsetEnvironment: readonly string[];
  readonly workingDirectory: string;
  /** The only paths, apart from `logFileFolders`, that the member may write to. */
  readonly readWritePaths: readonly string[];
  /** Folders of the files that the member writes its log to. If one is missing, etcd itself reports it. */
  readonly logFileFolders: readonly string[];
  /** Further paths that a start needs, also those to which links lead: systemd follows none when it looks for mounts. */
  readonly neededPaths?: readonly string[];
  /** LimitNOFILE. */
  readonly openFiles: number;
  /** MemoryMax, bytes. */
  readonly memoryMax: number | undefined;
  /** The host allows no user namespaces, so a unit with PrivateUsers= would not start. */
  readonly lacksUserNamespaces?: boolean | undefined;
}

export function renderUnit(unit: UnitValue): string {
  const environment = Object.entries(unit.environment).map(
    ([name, value]) => `Environment=${unitAssignment(name, value)}`,
  );
  const writable = [...unit.readWritePaths, ...unit.logFileFolders.map((path) => `-${path}`)];
  return `${[
    "[Unit]",
    `Description=${unitLine(unit.description)}`,
    "Documentation=https://etcd.io/docs/",
    "Wants=network-online.target",
    "After=network-online.target time-sync.target",
    // If a member started before its disk is mounted, it would find no data and start as a new member.
    `RequiresMountsFor=${mountedPaths(unit).map(unitPath).join(" ")}`,
    // systemd retries a member that cannot start, for example because the disk is full, for 15 minutes.
    "StartLimitIntervalSec=30min",
    "StartLimitBurst=180",
    // Start only with data or new bootstrap settings: after a boot with an empty disk, the member must not start empty.
    logCondition(unit.logFolder),
    `ConditionPathExists=|${unitLine(unit.bootstrapFile)}`,
    "",
    "[Service]",
    // etcd reports readiness only with a quorum, which may take as long as the other hosts need.
    "Type=notify",
    "NotifyAccess=main",
    "TimeoutStartSec=infinity",
    // A leader transfers leadership before it stops, and waits for that up to seven seconds.
    "TimeoutStopSec=30s",
    `User=${unit.user}`,
    `Group=${unit.group}`,
    `WorkingDirectory=-${unitLine(unit.workingDirectory)}`,
    ...environment,
    ...(unit.variableFiles ?? []).map((path) => `EnvironmentFile=${unitLine(path)}`),
    `EnvironmentFile=-${unitLine(unit.bootstrapFile)}`,
    ...unsetLines(unit.unsetEnvironment),
    // From systemd 254 on, an automatic restart skips the conditions above. Before 243, systemd ignores this line.
    `ExecCondition=+${["/bin/sh", "-c", mayStart, "sh", unit.bootstrapFile, unit.logFolder].map(unitArgument).join(" ")}`,
    `ExecStart=${unit.execStart.map(unitArgument).join(" ")}`,
    `ExecStartPost=-+/bin/rm -f ${unitArgument(unit.bootstrapFile)}`,
    // A removed member exits with status 0 and must not be restarted. If it exits before it was ready, systemd would
    // treat that as a protocol failure and restart it. Every other exit is a failure.
    "Restart=on-failure",
    "RestartPreventExitStatus=0",
    "RestartSec=5s",
    "",
    `LimitNOFILE=${unit.openFiles}`,
    "LimitCORE=0",
    ...(unit.memoryMax === undefined ? [] : [`MemoryMax=${unit.memoryMax}`]),
    "OOMScoreAdjust=-500",
    "Nice=-5",
    "IOSchedulingClass=best-effort",
    "IOSchedulingPriority=0",
    "",
    ...hardening(writable, unit.execStart, { privateUsers: unit.lacksUserNamespaces !== true }),
    "",
    "[Install]",
    "WantedBy=multi-user.target",
  ].join("\n")}\n`;
}

/** systemd waits for the mounts at and above each path, so one that lies above another adds nothing. */
function mountedPaths({ readWritePaths, logFolder, logFileFolders, neededPaths = [] }: UnitValue): string[] {
  const paths = [...new Set([...readWritePaths, logFolder, ...logFileFolders, ...neededPaths])];
  return paths.filter((path) => !paths.some((other) => other.startsWith(`${path}/`)));
}

/** The unit's conditions as a script. Its arguments are the bootstrap file and the folder of the log. */
const mayStart =
  'for file in "$1" "$2"/*.wal; do test -e "$file" && exit 0; done; echo "$2 has no WAL, so etcd is not started"; exit 1';

/** Several names per line, so that the unit can be read. */
function unsetLines(names: readonly string[]): string[] {
  const lines: string[] = [];
  for (const name of names) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + name.length < 110) lines[lines.length - 1] = `${last} ${name}`;
    else lines.push(`UnsetEnvironment=${name}`);
  }
  return lines;
}

/**
 * Restrictions of the member's process. etcd needs only TCP and its own folders. `systemd-analyze security` rates the
 * unit at most 2.0, and the lab runs real clusters with it.
 * @param readWritePaths with a leading `-` where one may be missing
 */
export const hardening = (
  readWritePaths: readonly string[],
  execStart: readonly string[],
  { privateUsers }: { readonly privateUsers: boolean },
): string[] => [
  "UMask=0077",
  // A folder that these two make read-only as a whole stays so, even if ReadWritePaths= names it.
  `ProtectSystem=${readWritePaths.some((path) => /^-?\/$/.test(path)) ? "full" : "strict"}`,
  `ReadWritePaths=${readWritePaths.map(unitPath).join(" ")}`,
  `ProtectHome=${readWritePaths.some((path) => /^-?\/(home|root|run\/user)$/.test(path)) ? "no" : "read-only"}`,
  // A private /tmp would hide data, programs and certificates that are in the real one.
  `PrivateTmp=${[...readWritePaths, ...execStart].some((path) => /(^-?|=)\/(var\/)?tmp(\/|$)/.test(path)) ? "no" : "yes"}`,
  "PrivateDevices=yes",
  ...(privateUsers ? ["PrivateUsers=yes"] : []),
  "ProtectHostname=yes",
  "ProtectClock=yes",
  "ProtectKernelTunables=yes",
  "ProtectKernelModules=yes",
  "ProtectKernelLogs=yes",
  "ProtectControlGroups=yes",
  // ProcSubset=pid would hide the limit of the listen backlog and the boot time, both of which etcd reads.
  "ProtectProc=invisible",
  "NoNewPrivileges=yes",
  "CapabilityBoundingSet=",
  "AmbientCapabilities=",
  "RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX",
  "RestrictNamespaces=yes",
  "RestrictRealtime=yes",
  "RestrictSUIDSGID=yes",
  "RemoveIPC=yes",
  "LockPersonality=yes",
  "MemoryDenyWriteExecute=yes",
  "SystemCallArchitectures=native",
  "SystemCallFilter=@system-service",
  "SystemCallFilter=~@privileged @resources",
  "SystemCallErrorNumber=EPERM",
  "KeyringMode=private",
];

/** A word in double quotes; `%` is doubled because every setting used here expands specifiers. */
function quoted(text: string): string {
  // oxlint-disable-next-line no-control-regex -- control characters are what is refused
  if (/[\u0000-\u001f\u007f]/.test(text)) {
    throw new QuorateError("E_HOST_VALUE", "a value for a systemd unit holds a control character", {
      found: JSON.stringify(text),
    });
  }
  const escaped = text.replaceAll("\\", "\\\\").replaceAll('"', '\\"').replaceAll("%", "%%");
  return /^[A-Za-z0-9_./:=,@+%-]+$/.test(text) ? escaped : `"${escaped}"`;
}

/** An argument of ExecStart=, where `$` would begin a variable. @throws QuorateError E_HOST_VALUE */
export const unitArgument = (text: string): string => quoted(text).replaceAll("$", "$$$$");

/** One assignment of Environment=, where `$` has no special meaning. @throws QuorateError E_HOST_VALUE */
export const unitAssignment = (name: string, value: string): string => quoted(`${name}=${value}`);

/** A path in a setting that takes a list of paths. @throws QuorateError E_HOST_VALUE */
export const unitPath = (path: string): string => quoted(path);
