/** Installs, observes and removes a job's units on this machine. Each function throws QuorateError E_SCHEDULE. */
import { existsSync } from "node:fs";
import { mkdir, readFile, rm } from "node:fs/promises";
import { homedir, userInfo } from "node:os";
import { join } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { runTool, troubleOf } from "../release/tool.ts";
import { firstLineOf, secretsText, unitsOf, type Job } from "./unit-text.ts";

/** What systemd reports. */
export interface JobState {
  /** The unit files that exist. */
  readonly files: readonly string[];
  /** The timer, or the service if it has none. */
  readonly unit: string;
  readonly enabled: boolean;
  readonly active: boolean;
  /** The last run that has ended since the machine started; the time is as systemd prints it. */
  readonly lastRun: { readonly at: string; readonly result: string; readonly exitCode: number } | undefined;
  /** A user's units run only while the user is logged in, unless lingering is enabled. */
  readonly needsLogin: boolean;
}

export const unitFolder = ({ scope }: Job): string =>
  scope === "system"
    ? "/etc/systemd/system"
    : join(process.env["XDG_CONFIG_HOME"] || join(homedir(), ".config"), "systemd/user");

const secretsPath = (job: Job): string => join(unitFolder(job), `${job.name}.secrets`);

async function systemctl({ scope }: Job, ...argv: readonly string[]): Promise<string> {
  const options = { environment: process.env, timeoutMs: 120_000 };
  const result = await runTool("systemctl", [`--${scope}`, "--no-ask-password", ...argv], options);
  if (result.code === 0) return result.stdout;
  throw new QuorateError("E_SCHEDULE", troubleOf("systemctl", result));
}

/** The job's unit files that exist, with their text. */
async function installed(job: Job): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const unit of [`${job.name}.timer`, `${job.name}.service`]) {
    const path = join(unitFolder(job), unit);
    const text = await ifThere(readFile(path, "utf8"));
    if (text?.startsWith(`${firstLineOf(job)}\n`) === false)
      throw new QuorateError("E_SCHEDULE", `${path} was not written for ${job.file}, and was not changed`, {
        found: text.split("\n")[0],
        next: "remove that unit if it is no longer needed",
      });
    if (text !== undefined) found.set(unit, text);
  }
  return found;
}

export async function jobState(job: Job): Promise<JobState> {
  const units = [...(await installed(job)).keys()];
  const unit = units[0] ?? `${job.name}.${job.everyMs === undefined ? "service" : "timer"}`;
  const [main, service] = [await systemctl(job, "show", unit), await systemctl(job, "show", `${job.name}.service`)];
  const field = (text: string, name: string): string => new RegExp(`^${name}=(.*)$`, "m").exec(text)?.[1] ?? "";
  const [at, result] = [field(service, "ExecMainExitTimestamp"), field(service, "Result")];
  return {
    ...{ unit, files: units.map((name) => join(unitFolder(job), name)) },
    ...{ enabled: field(main, "UnitFileState") === "enabled", active: field(main, "ActiveState") === "active" },
    lastRun: /\d/.test(at) ? { at, result, exitCode: Number(field(service, "ExecMainStatus")) } : undefined,
    needsLogin: job.scope === "user" && !existsSync(`/var/lib/systemd/linger/${userInfo().username}`),
  };
}

/** Write, enable and start the units. If they are as desired, a running job is not disturbed. */
export async function installJob(job: Job): Promise<void> {
  // Without a running systemd, this fails before anything is written.
  await jobState(job);
  const [units, before] = [Object.entries(unitsOf(job)), await installed(job)];
  const secrets = secretsText(job);
  const hasNewSecrets = secrets !== (await ifThere(readFile(secretsPath(job), "utf8")));
  if (hasNewSecrets || before.size !== units.length || units.some(([unit, text]) => before.get(unit) !== text)) {
    await removeJob(job);
    await mkdir(unitFolder(job), { recursive: true });
    if (secrets !== undefined) await replaceFile(secretsPath(job), secrets, 0o600);
    for (const [unit, text] of units) await replaceFile(join(unitFolder(job), unit), text, 0o644);
  }
  await systemctl(job, "daemon-reload");
  await systemctl(job, "enable", "--now", units.at(-1)?.[0] ?? "");
}

/** Stop and remove the units, if there are any. @returns their names */
export async function removeJob(job: Job): Promise<string[]> {
  const units = [...(await installed(job)).keys()];
  for (const unit of units) {
    await systemctl(job, "disable", "--now", unit);
    await rm(join(unitFolder(job), unit));
    await systemctl(job, "daemon-reload");
  }
  await rm(secretsPath(job), { force: true });
  return units;
}
