/**
 * A lab of real Linux hosts on one machine: systemd as PID 1, sshd, a disk and a network namespace each, at the
 * tutorial's own addresses. Needs root. All hosts share this machine's kernel, and so its clock: a lab cannot have
 * hosts with different clocks.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { execute, must, type Timed, type ExecuteOptions } from "./execute.ts";
import { LabHost } from "./host.ts";
import { claimLab, removeLab, removeLeftovers } from "./leftovers.ts";
import { inside, createNetwork } from "./network.ts";
import { debian13, rootFileSystem } from "./rootfs.ts";

/** The three machines of the tutorial: two subnets with a router between them. */
export const tutorialHosts = [
  { name: "etcd-host0", address: "10.64.3.7" },
  { name: "etcd-host1", address: "10.64.3.8" },
  { name: "etcd-host2", address: "10.66.3.86" },
] as const;

export interface LabOptions {
  /** Default: the tutorial's three. Names are letters, digits and dashes; addresses IPv4 in /24 subnets, never .1. */
  readonly hosts?: readonly { readonly name: string; readonly address: string }[];
  /** The operator's machine can resolve the names of the hosts. */
  readonly resolves?: boolean;
  /** Every host has docker, podman and containerd. */
  readonly containers?: boolean;
  /** Which hosts run Debian 13, with systemd 257. The others run this machine's release. */
  readonly hasDebian13?: (host: string) => boolean;
  /** A key exchange that costs little. Default: under vitest. */
  readonly quickSsh?: boolean;
  /** A folder for each host with what an earlier lab has changed on its disk. It is only read. */
  readonly disks?: (host: string) => string;
  /** The hosts stay switched off until their `boot` is called. */
  readonly startsOff?: boolean;
}

export interface Lab {
  readonly name: string;
  /** The operator's folder: identity, known_hosts, ssh_config. Removed with the lab. */
  readonly folder: string;
  readonly hosts: readonly LabHost[];
  /** The environment of the operator's commands: QUORATE_SSH_CONFIG names the lab's ssh_config. */
  readonly env: Readonly<Record<string, string>>;
  readonly knownHosts: string;
  readonly identity: string;
  /** @throws Error when the lab has no such host. */
  host(name: string): LabHost;
  /** Run a command as the operator, inside the lab's network. */
  run(argv: readonly string[], options?: ExecuteOptions): Promise<Timed>;
  /** Like run, but returns the running process, so that a test can observe or kill it. */
  start(argv: readonly string[], options?: { cwd?: string; env?: Readonly<Record<string, string>> }): ChildProcess;
  /** `ssh` to a host as the operator. */
  ssh(destination: string, command: string, options?: ExecuteOptions): Promise<Timed>;
  /** The same lab for an operator in another network namespace. The caller connects that to the lab's network. */
  seenFrom(namespace: string): Lab;
  destroy(): Promise<void>;
}

/** Build a lab and boot all its hosts: a few seconds, plus half a minute when the root file system is not cached. */
export async function createLab(options: LabOptions = {}): Promise<Lab> {
  if (process.getuid?.() !== 0) throw new Error("a lab needs root: it makes mounts, namespaces and control groups");
  const wanted = options.hosts ?? tutorialHosts;
  await removeLeftovers();
  const rootfs = await rootFileSystem(options.containers);
  const { hasDebian13 = () => false } = options;
  const hasNewer = wanted.some((host) => hasDebian13(host.name));
  const newer = hasNewer ? await rootFileSystem(options.containers, debian13) : rootfs;
  const { name, folder } = await claimLab();
  try {
    await createNetwork(name, wanted);
    const hosts = wanted.map((host) => new LabHost(name, host.name, host.address, join(folder, host.name)));
    const layersOf = (host: string): string => {
      const system = hasDebian13(host) ? newer : rootfs;
      return options.disks ? `${options.disks(host)}:${system}` : system;
    };
    const operator = await equipOperator(join(folder, "operator"), hosts, layersOf, options.quickSsh);
    if (options.startsOff !== true) await Promise.all(hosts.map((host) => host.boot()));
    const names = join(folder, "operator", "hosts");
    await writeFile(names, `127.0.0.1 localhost\n${hosts.map((host) => `${host.address} ${host.name}\n`).join("")}`);
    return labOf(name, join(folder, "operator"), hosts, operator, options.resolves === true ? names : undefined);
  } catch (problem) {
    await removeLab(name);
    throw problem;
  }
}

/**
 * Create the operator's key and the hosts' disks, and exchange their public keys, so that host key checks are strict.
 */
async function equipOperator(
  folder: string,
  hosts: readonly LabHost[],
  layersOf: (host: string) => string,
  quickSsh = process.env["VITEST"] !== undefined,
): Promise<string> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const [identity, knownHosts, config] = ["identity", "known_hosts", "ssh_config"].map((file) =>
    join(folder, file),
  ) as [string, string, string];
  await must(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "operator", "-f", identity]);
  const authorizedKey = await readFile(`${identity}.pub`, "utf8");
  const names = hosts.map((host) => `${host.address} ${host.name}\n`).join("");
  await Promise.all(
    hosts.map((host) => host.makeDisk(layersOf(host.name), { authorizedKey, hosts: `127.0.0.1 localhost\n${names}` })),
  );
  const keys = await Promise.all(hosts.map(async (host) => `${host.address},${host.ipv6} ${await host.publicKey()}\n`));
  await writeFile(knownHosts, keys.join(""));
  const settings = [
    ...hosts.flatMap((host) => [`Host ${host.name}`, `  HostName ${host.address}`]),
    "Host *",
    `  IdentityFile ${identity}`,
    "  IdentitiesOnly yes",
    `  UserKnownHostsFile ${knownHosts}`,
    "  GlobalKnownHostsFile /dev/null",
    "  StrictHostKeyChecking yes",
    "  ConnectTimeout 10",
    // The default exchange costs 0.2 s of CPU for each connection. The bench keeps it, as operators do.
    ...(quickSsh ? ["  KexAlgorithms curve25519-sha256"] : []),
  ];
  await writeFile(config, `${settings.join("\n")}\n`);
  return config;
}

function labOf(
  name: string,
  folder: string,
  hosts: readonly LabHost[],
  config: string,
  names: string | undefined,
  namespace = name,
): Lab {
  const env = { QUORATE_SSH_CONFIG: config };
  const withNames = ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" /etc/hosts && exec "$@"', names ?? ""];
  const asOperator = (argv: readonly string[]): readonly string[] =>
    inside(namespace, names === undefined ? argv : [...withNames, ...argv]);
  const lab: Lab = {
    name,
    folder,
    hosts,
    env,
    knownHosts: join(folder, "known_hosts"),
    identity: join(folder, "identity"),
    host(wanted) {
      const found = hosts.find((host) => host.name === wanted);
      if (found === undefined) throw new Error(`the lab has no host ${wanted}`);
      return found;
    },
    run: (argv, options = {}) => execute(asOperator(argv), { ...options, env: { ...env, ...options.env } }),
    start(argv, options = {}) {
      const [command, ...rest] = asOperator(argv) as [string, ...string[]];
      return spawn(command, rest, { cwd: options.cwd, env: { ...process.env, ...env, ...options.env }, stdio: "pipe" });
    },
    ssh: (destination, command, options = {}) =>
      lab.run(["ssh", "-F", config, "-o", "BatchMode=yes", destination, command], { timeout: 30_000, ...options }),
    seenFrom: (other) => labOf(name, folder, hosts, config, names, other),
    destroy: () => removeLab(name),
  };
  return lab;
}
