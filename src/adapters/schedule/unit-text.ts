/** systemd units that run quorate itself on the operator's machine. Pure. */
import { unitArgument, unitAssignment } from "../host/places/systemd/unit.ts";
import { unitLine } from "../host/places/systemd/unit-lines.ts";
import type { Secret } from "../pki/secret.ts";

export interface Job {
  /** Without `.service`, such as quorate-backup-prod. */
  readonly name: string;
  readonly description: string;
  /** Absolute path of the file that configures it. The units of another file are never replaced. */
  readonly file: string;
  /** The program and its arguments. */
  readonly command: readonly string[];
  readonly folder: string;
  readonly scope: "system" | "user";
  /** The account that a system unit runs as. */
  readonly uid: number;
  /** Never secrets, since everyone can read a unit. */
  readonly environment: Readonly<Record<string, string>>;
  /** Variables for a file beside the unit, which only its owner can read. */
  readonly secrets?: Readonly<Record<string, Secret>> | undefined;
  /** An optional file with more variables, such as credentials. */
  readonly environmentFile: string;
  /** Time from the end of one run to the next. Absent: it runs all the time, and is restarted when it ends. */
  readonly everyMs?: number | undefined;
  /** It starts when the clock shows a multiple of `everyMs`, which must be whole minutes. */
  readonly isOnTheClock?: true;
  /** Further lines for a service that runs all the time. */
  readonly sandbox?: readonly string[] | undefined;
}

export const firstLineOf = ({ file }: Job): string => `# Written by quorate for ${unitLine(file)}`;

/**
 * The optional files with more variables; the last one wins. Under SELinux, systemd may not read a home directory, and
 * skips such a file without a word. So a system unit has a second one below /etc.
 */
export const variableFilesOf = ({ scope, name, environmentFile }: Job): string[] =>
  scope === "system" ? [environmentFile, `/etc/quorate/${name}.env`] : [environmentFile];

/** @returns the text of the file NAME.secrets; undefined when the job needs none */
export function secretsText({ secrets = {} }: Job): string | undefined {
  const escaped = (value: Secret): string => value.reveal().replaceAll(/["\\`$]/g, "\\$&");
  const lines = Object.entries(secrets).map(([name, value]) => `${name}="${escaped(value)}"\n`);
  return lines.length === 0 ? undefined : lines.join("");
}

/** The text of each unit by its file name; the last one is the one to enable. @throws QuorateError E_HOST_VALUE */
export function unitsOf(job: Job): Record<string, string> {
  const { name, scope, everyMs } = job;
  const text = (...lines: readonly string[]): string =>
    `${[firstLineOf(job), "[Unit]", `Description=${unitLine(job.description)}`, ...lines].join("\n")}\n`;
  const service = [
    ...(scope === "system" ? ["Wants=network-online.target", "After=network-online.target"] : []),
    ...["StartLimitIntervalSec=0", "", "[Service]", `ExecStart=${job.command.map(unitArgument).join(" ")}`],
    `WorkingDirectory=${unitLine(job.folder)}`,
    ...(scope === "system" ? [`User=${job.uid}`] : []),
    ...Object.entries(job.environment).map(([variable, value]) => `Environment=${unitAssignment(variable, value)}`),
    // %E is /etc, or the user's directory for configuration.
    ...(secretsText(job) === undefined ? [] : [`EnvironmentFile=%E/systemd/${scope}/${name}.secrets`]),
    ...variableFilesOf(job).map((path) => `EnvironmentFile=-${unitLine(path)}`),
    ...[`SyslogIdentifier=${name}`, "NoNewPrivileges=yes"],
  ];
  const install = (target: string): string[] => ["", "[Install]", `WantedBy=${target}.target`];
  if (everyMs === undefined) {
    // quorate gets the signal alone, so that it can finish over its ssh connections.
    const resident = ["KillMode=mixed", "Restart=always", "RestartSec=5", ...(job.sandbox ?? [])];
    return {
      [`${name}.service`]: text(...service, ...resident, ...install(scope === "system" ? "multi-user" : "default")),
    };
  }
  // These timers count elapsed time, so a jump of the clock does not hold them back.
  const repeat = job.isOnTheClock
    ? `OnCalendar=*:0/${everyMs / 60_000} UTC`
    : `OnUnitInactiveSec=${Math.ceil(everyMs / 1000)}s`;
  const timer = ["", "[Timer]", "OnActiveSec=1s", repeat, "AccuracySec=1s"];
  return {
    [`${name}.service`]: text(...service, "Type=oneshot", "TimeoutStartSec=6h"),
    [`${name}.timer`]: text(...timer, ...install("timers")),
  };
}
