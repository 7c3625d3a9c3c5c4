/** The fields of `inspect` in which docker and podman agree, and what they say. Pure. */
import { jsonIn } from "../../../../../base/files/json.ts";
import type { ContainerState } from "../container.ts";
import type { PublishedPorts, StopEffect } from "../../../host.ts";
import { lastingMs } from "../runtime.ts";
import { labelIn, unconfinedType } from "../selinux.ts";

export interface Inspected {
  readonly Name: string;
  readonly Created?: string;
  readonly Path?: string;
  readonly Args?: readonly string[] | null;
  /** The SELinux label of its processes is empty where the engine sets none. */
  readonly ProcessLabel?: string;
  readonly RestartCount?: number;
  /** Only Podman has this field, also where it is called `docker`. */
  readonly OCIRuntime?: string;
  /** Its /etc/hosts and /etc/resolv.conf on the engine's machine. Each is empty where the engine has made none. */
  readonly HostsPath?: string;
  readonly ResolvConfPath?: string;
  readonly State: {
    readonly Status: string;
    /** Of its first process, on the engine's machine. */
    readonly Pid?: number;
    readonly ExitCode?: number;
    readonly OOMKilled?: boolean;
    readonly Error?: string;
    readonly StartedAt?: string;
    readonly FinishedAt?: string;
  };
  readonly Config: {
    readonly Image: string;
    readonly Hostname?: string;
    readonly User?: string;
    /** The interval is in nanoseconds. */
    readonly Healthcheck?: { readonly Interval?: number; readonly Retries?: number } | null;
    readonly HealthcheckOnFailureAction?: string;
    readonly WorkingDir?: string;
    readonly Env?: readonly string[] | null;
    readonly Labels?: Readonly<Record<string, string>> | null;
  };
  readonly HostConfig?: {
    readonly Memory?: number;
    readonly AutoRemove?: boolean;
    readonly Tmpfs?: Readonly<Record<string, string>> | null;
    readonly SecurityOpt?: readonly string[] | null;
    readonly Privileged?: boolean;
    readonly NetworkMode?: string;
    /** Those that its definition names, without the volumes that its image asks for. */
    readonly Mounts?: readonly { readonly Type: string; readonly Source?: string; readonly Target: string }[] | null;
    readonly PortBindings?: Ports;
  };
  readonly Mounts?: readonly { readonly Type: string; readonly Destination: string; readonly RW?: boolean }[];
  readonly NetworkSettings?: {
    readonly Ports?: Ports;
    /** The file of its network namespace. */
    readonly SandboxKey?: string;
    readonly Networks?: Readonly<Record<string, { readonly IPAddress?: string; readonly Gateway?: string }>> | null;
  };
}

type Ports = Readonly<Record<string, readonly Published[] | null>> | null;

interface Published {
  readonly HostIp?: string;
  readonly HostPort: string;
}

export function inspectedIn(output: Buffer): Inspected[] {
  const all = jsonIn(output.toString("utf8"));
  return Array.isArray(all) ? (all as Partial<Inspected>[]).filter(isComplete) : [];
}

export const isComplete = (one: Partial<Inspected> | null): one is Inspected =>
  typeof one?.Name === "string" && typeof one.State?.Status === "string" && typeof one.Config?.Image === "string";

export const nameOf = ({ Name }: Inspected): string => Name.replace(/^\//, "");

/** For a command of one word, podman repeats it. */
export function commandOf({ Path, Args }: Inspected): string[] {
  const args = [...(Args ?? [])];
  return Path === undefined || args[0] === Path ? args : [Path, ...args];
}

/** One may have etcd's image. */
export const isHelper = ({ Config }: Inspected): boolean => Config.Labels?.["quorate"] === "helper";

export const isRunning = ({ State }: Inspected): boolean => State.Status === "running" || State.Status === "paused";

/** @param isMeantToRun nobody has stopped it since it was started, so that an end is a failure */
export function stateOf(inspected: Inspected, now: number, isMeantToRun: boolean): ContainerState {
  const { State, RestartCount = 0, HostConfig } = inspected;
  const hasLasted = isRunning(inspected) && now - Date.parse(State.StartedAt ?? "") > lastingMs;
  const hasFailed = State.Status === "restarting" || isMeantToRun;
  const ended = hasFailed ? "failed" : "stopped";
  const state = isRunning(inspected) ? "running" : ended;
  return {
    state,
    invocation: State.StartedAt,
    restarts: hasLasted || state === "stopped" ? 0 : RestartCount,
    notes: notesOf(inspected),
    memoryLimitBytes: HostConfig?.Memory || undefined,
    stopEffects: effectsOf(inspected),
  };
}

/** Docker only reports a health check that fails. Podman can act on it. */
function effectsOf({ Config, HostConfig }: Inspected): StopEffect[] {
  const effects: StopEffect[] = HostConfig?.AutoRemove === true ? [{ kind: "removal" }] : [];
  const { Interval = 0, Retries = 3 } = Config.Healthcheck ?? {};
  if (Interval <= 0 || !["kill", "restart", "stop"].includes(Config.HealthcheckOnFailureAction ?? "")) return effects;
  return [...effects, { kind: "watchdog", by: "Podman", seconds: ((Retries - 1) * Interval) / 1e9 }];
}

/**
 * These options give a helper the member's SELinux level. With another, it could not read a directory with `:Z`, and
 * Podman, which passes `:Z` on with the volumes, would relabel that directory under the member.
 */
export function labelOptions({ ProcessLabel = "", HostConfig }: Inspected, isPrivileged: boolean): string[] {
  const label = labelIn(ProcessLabel);
  if (label !== undefined)
    return [
      `--security-opt=label=type:${isPrivileged ? unconfinedType : label.type}`,
      `--security-opt=label=level:${label.level}`,
    ];
  const isDisabled = HostConfig?.SecurityOpt?.some((option) => /^label[=:]disable$/.test(option)) === true;
  return isPrivileged || isDisabled || HostConfig?.Privileged === true ? ["--security-opt=label=disable"] : [];
}

function notesOf(inspected: Inspected): ContainerState["notes"] {
  const { Status, ExitCode = 0, OOMKilled, Error: error, FinishedAt = "" } = inspected.State;
  const at = Math.max(0, Date.parse(FinishedAt)) || undefined;
  if (Status === "paused") return [{ at: undefined, text: "the container is paused" }];
  if (isRunning(inspected) || (at === undefined && !error)) return [];
  const reason = OOMKilled === true ? "OOMKilled" : error;
  return [{ at, text: `the container has ended with exit code ${ExitCode}${reason ? `: ${reason}` : ""}` }];
}

/**
 * Those in use while it runs, and else those that it asks for. Only TCP on IPv4.
 * @param machine stands for every address of the engine's machine
 */
export function publishedPorts(inspected: Inspected, machine = "127.0.0.1"): PublishedPorts {
  if (hasHostNetwork(inspected)) return {};
  const ports = isRunning(inspected) ? inspected.NetworkSettings?.Ports : inspected.HostConfig?.PortBindings;
  const entries = Object.entries(ports ?? {}).flatMap(([inside, bindings]) => {
    const binding = bindings?.find(({ HostIp = "", HostPort }) => !HostIp.includes(":") && Number(HostPort) > 0);
    if (binding === undefined || !inside.endsWith("/tcp")) return [];
    const { HostIp = "", HostPort } = binding;
    const host = ["", "0.0.0.0"].includes(HostIp) ? machine : HostIp;
    return [[Number.parseInt(inside, 10), { host, port: Number(HostPort) }] as const];
  });
  return Object.fromEntries(entries);
}

export const hasHostNetwork = ({ HostConfig }: Inspected): boolean => HostConfig?.NetworkMode === "host";

/** In a network of the engine. */
export const ownAddressOf = ({ NetworkSettings }: Inspected): string | undefined =>
  Object.values(NetworkSettings?.Networks ?? {}).find(({ IPAddress }) => IPAddress)?.IPAddress;
