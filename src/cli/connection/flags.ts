/** etcdctl's flags, for the verbs that work without a cluster file. */
import { InvalidArgumentError, Option, type Command } from "commander";
import type { HostsRequest } from "../../cluster-file/machines.ts";
import type { WorkloadRequest } from "../../cluster-file/workload.ts";
import { collect, seconds } from "../verb.ts";

export const presets = ["kubeadm", "k3s", "rke2", "talos"] as const;

export const waysToRoot = ["none", "sudo", "sudo-password"] as const;

/** Times are in seconds. */
export interface ConnectionFlags extends Omit<WorkloadRequest, "kube">, Partial<HostsRequest> {
  /** true: without a value. */
  readonly kube?: string | true | undefined;
  /** Each entry is a list with commas. */
  readonly endpoints?: readonly string[] | undefined;
  readonly preset?: (typeof presets)[number] | undefined;
  /** A unit, a process ID or a platform of this machine. */
  readonly here?: string | undefined;
  readonly cluster?: boolean | undefined;
  readonly cacert?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
  readonly password?: string | undefined;
  readonly passwordFile?: string | undefined;
  readonly authJwtToken?: string | undefined;
  /** A list with commas. */
  readonly listenMetricsUrls?: string | undefined;
  readonly discoverySrv?: string | undefined;
  readonly discoverySrvName?: string | undefined;
  readonly insecureDiscovery?: boolean | undefined;
  readonly insecureTransport?: boolean | undefined;
  readonly insecureSkipTlsVerify?: boolean | undefined;
  readonly dialTimeout?: number | undefined;
  readonly commandTimeout?: number | undefined;
  readonly keepaliveTime?: number | undefined;
  readonly keepaliveTimeout?: number | undefined;
}

/** `--user` is apart, since the options of `backup schedule` have another one. */
export interface AccessFlags extends ConnectionFlags {
  readonly user?: string | undefined;
}

/** Tells these options from others of the same name, such as the `--cert` of `adopt`. */
export class AccessOption extends Option {}

/** Go's strconv.ParseBool. */
const booleanPattern = /^(?:(1|t|T|true|TRUE|True)|0|f|F|false|FALSE|False)$/;

function parseBoolean(text: string): boolean {
  const [whole, isTrue] = booleanPattern.exec(text) ?? [];
  if (whole === undefined) throw new InvalidArgumentError("Expected true or false.");
  return isTrue !== undefined;
}

const heading = "Access to etcd, as with etcdctl:";
const shown = (flags: string, text: string): Option => new AccessOption(flags, text).helpGroup(heading);
const rare = (flags: string, text: string): Option =>
  new AccessOption(flags, text).helpGroup("More options of etcd's tools:");

const userOption = (): Option => shown("--user <name[:password]>", "log in as this user of etcd");

const passwordOptions = (): Option[] => [
  shown("--password-file <path>", "file with that user's password (QUORATE_PASSWORD_FILE); else it is asked for"),
  shown("--password <password>", "that password; other users can see it here").conflicts("passwordFile"),
  shown("--auth-jwt-token <token>", "log in with this token").conflicts(["user", "password", "passwordFile"]),
];

const endpointOptions = (): Option[] => [
  shown("--endpoints <list>", "use these endpoints, not a cluster file; repeatable").argParser(collect),
  shown("--preset <kind>", "find endpoints and certificates on this node").choices(presets),
  shown("--here <which>", "of several etcd on this machine: a unit, a process ID or kubeadm"),
  shown("--cacert <path>", "CA certificates that verify the servers"),
  shown("--cert <path>", "client certificate"),
  shown("--key <path>", "key of the client certificate"),
  rare("--listen-metrics-urls <list>", "where the members serve their metrics"),
  rare("--cluster [bool]", "ask every member of the member list").argParser(parseBoolean),
  rare("-d, --discovery-srv <domain>", "take the endpoints from SRV records").conflicts("preset"),
  rare("--discovery-srv-name <name>", "the suffix of those records"),
  rare("--insecure-discovery [bool]", "accept SRV records without TLS").argParser(parseBoolean),
  rare("--insecure-transport [bool]", "false: use TLS also without certificates").argParser(parseBoolean),
  rare("--insecure-skip-tls-verify [bool]", "do not verify the servers' certificates").argParser(parseBoolean),
  rare("--dial-timeout <time>", "the limit for a connection").argParser(seconds),
  rare("--command-timeout <time>", "the limit for a request").argParser(seconds),
  rare("--keepalive-time <time>", "the time between pings").argParser(seconds),
  rare("--keepalive-timeout <time>", "the limit for a ping").argParser(seconds),
];

const inPlaces = (flags: string, text: string): Option =>
  new AccessOption(flags, text).helpGroup("etcd on hosts, in pods or in containers:");

const hostOptions = (): Option[] => [
  inPlaces("--ssh <host>", "a member's host; repeatable").argParser(collect),
  inPlaces("--unit <unit>", "with --ssh: the systemd unit of etcd"),
  inPlaces("--become <how>", "with --ssh: how to become root").choices(waysToRoot),
];

const workloadOptions = (): Option[] => [
  inPlaces("--kube [namespace[/name]]", "find its pods with kubectl"),
  inPlaces("--container <[host/]name>", "a container, project or stack; repeatable").argParser(collect),
  inPlaces("--helper-image <image>", "reaches the members' volumes (default: busybox:1.37)"),
  inPlaces("--context <name>", "with --kube: as for kubectl"),
  inPlaces("--kubeconfig <path>", "with --kube: as for kubectl"),
];

/** No variable of etcdctl stands for these. */
export const placeOptions = (): Option[] => [...hostOptions(), ...workloadOptions()];

export const accessOptions = (): Option[] => [
  ...endpointOptions(),
  ...placeOptions(),
  userOption(),
  ...passwordOptions(),
];

interface Declaring {
  /** false for a verb in which `--user` has another meaning. */
  readonly user?: boolean;
  /** false for a verb that cannot use `--ssh`. */
  readonly hosts?: boolean;
}

export function declareConnection(command: Command, { user = true, hosts = true }: Declaring = {}): Command {
  if (command.options.some(({ long }) => long === "--endpoints")) return command;
  add(command, [...(hosts ? placeOptions() : workloadOptions()), ...endpointOptions()]);
  return user ? declareUser(command) : command;
}

/** For the repairs, to which endpoints are not enough. */
export function declareWorkload(command: Command): Command {
  const few = endpointOptions().filter((option) => ["here", "cacert", "cert", "key"].includes(option.name()));
  return add(command, [...placeOptions(), ...few]);
}

/** For what works only on machines. */
export const declareHosts = (command: Command): Command => add(command, hostOptions());

/** For what only a StatefulSet has. */
export function declarePods(command: Command): Command {
  const names = ["kube", "context", "kubeconfig", "cacert", "cert", "key"];
  const few = [...workloadOptions(), ...endpointOptions()].filter((option) => names.includes(option.name()));
  return add(command, few);
}

/** The login by password, which also works with a cluster file. */
export const declareUser = (command: Command): Command => add(command, [userOption(), ...passwordOptions()]);

function add(command: Command, options: readonly Option[]): Command {
  for (const option of options)
    if (!command.options.some(({ long }) => long === option.long)) command.addOption(option);
  return command;
}

/** The values of those of a command's options that are declared here. */
export function accessFlagsOf(command: Command): AccessFlags {
  const names = command.options.filter((option) => option instanceof AccessOption).map((one) => one.attributeName());
  return Object.fromEntries(Object.entries(command.opts()).filter(([name]) => names.includes(name)));
}
